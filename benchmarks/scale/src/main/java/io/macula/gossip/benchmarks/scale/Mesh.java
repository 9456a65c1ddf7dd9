package io.macula.gossip.benchmarks.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.benchmarks.comparison.NodeProcess;

/**
 * A full mesh of nodes in several processes: how long it takes, what it costs to stand,
 * who is missed when a process is killed, and how as many come back.
 */
final class Mesh implements AutoCloseable {

	private static int lastPort = 10_000;

	private final int port;

	private final String option;

	private final List<NodeProcess> processes = new ArrayList<>();

	private int nodes;

	/**
	 * Create a mesh without nodes.
	 * @param option see {@link ManyNodes}, or {@link BareLinks#OPTION}
	 */
	Mesh(String option) {
		this.option = option;
		lastPort += 10;
		this.port = lastPort;
	}

	/**
	 * Have some more nodes in processes that have done nothing yet.
	 * @param perProcess how many nodes a process has
	 * @return the processes
	 */
	List<NodeProcess> launch(int count, int perProcess) throws Exception {
		Class<?> program = this.option.equals(BareLinks.OPTION) ? BareLinks.class : ManyNodes.class;
		List<NodeProcess> launched = new ArrayList<>();
		for (int i = 0; i < count; i += perProcess) {
			launched.add(NodeProcess.java(program, this.port, this.nodes + 1 + i, perProcess, this.option));
		}
		this.nodes += count;
		this.processes.addAll(launched);
		for (NodeProcess process : launched) {
			process.require("ready");
		}
		return launched;
	}

	/**
	 * Start nodes at once, and wait until everyone sees everyone.
	 * @return for how many seconds after the last start
	 */
	double start(List<NodeProcess> launched) throws Exception {
		this.processes.forEach(NodeProcess::forget);
		for (NodeProcess process : launched) {
			process.command("start");
		}
		long started = 0;
		for (NodeProcess process : launched) {
			started = Math.max(started, process.require("start"));
		}
		return (awaitAll(this.nodes - 1) - started) / 1e9;
	}

	/**
	 * Kill the last process.
	 * @param perProcess how many nodes it has
	 * @return after how many seconds all others have missed all of them
	 */
	double killLast(int perProcess) throws Exception {
		this.processes.forEach(NodeProcess::forget);
		NodeProcess last = this.processes.remove(this.processes.size() - 1);
		this.nodes -= perProcess;
		long killed = last.kill();
		return (awaitAll(this.nodes - 1) - killed) / 1e9;
	}

	private long awaitAll(int others) throws InterruptedException {
		long last = 0;
		for (NodeProcess process : this.processes) {
			last = Math.max(last, process.require("all " + others));
		}
		return last;
	}

	/**
	 * How often a node was told that another is down, in all.
	 */
	long downs() throws Exception {
		long downs = 0;
		for (NodeProcess process : this.processes) {
			downs += Long.parseLong(process.ask("downs"));
		}
		return downs;
	}

	double cpuSeconds() throws IOException {
		double sum = 0;
		for (NodeProcess process : this.processes) {
			sum += process.cpuSeconds();
		}
		return sum;
	}

	/**
	 * What it takes when nothing happens.
	 */
	Steady steady(Duration time) throws Exception {
		pass(time.dividedBy(4));
		double cpu = cpuSeconds();
		pass(time);
		double used = cpuSeconds() - cpu;
		double resident = 0;
		double threads = 0;
		for (NodeProcess process : this.processes) {
			resident += process.residentMegabytes();
			threads += process.threads();
		}
		return new Steady(100 * used / (time.toNanos() / 1e9) / this.nodes, resident / this.nodes,
				threads / this.nodes);
	}

	/**
	 * Let time pass in which nothing is asked of the processes.
	 */
	void pass(Duration time) throws InterruptedException {
		if (!this.processes.get(0).lives(time)) {
			throw new IllegalStateException("A process has ended");
		}
	}

	@Override
	public void close() {
		this.processes.forEach(NodeProcess::close);
	}

	/**
	 * What a mesh takes when nothing happens.
	 *
	 * @param percent of a core, for a node
	 * @param megabytes resident, for a node
	 * @param threads of the system, for a node
	 */
	record Steady(double percent, double megabytes, double threads) {

	}

}
