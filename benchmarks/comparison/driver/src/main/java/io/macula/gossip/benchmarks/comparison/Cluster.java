package io.macula.gossip.benchmarks.comparison;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the processes of one cluster, and times their joins and departures. Times are in
 * seconds, and infinite after a timeout.
 */
final class Cluster implements AutoCloseable {

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private final ComparedSystem system;

	private final int basePort;

	private final Duration bound;

	private final List<NodeProcess> processes = new ArrayList<>();

	private final List<NodeProcess> members = new ArrayList<>();

	private int last;

	/**
	 * Create a cluster without nodes.
	 * @param system the system to run
	 * @param basePort the first of 100 ports reserved for this cluster
	 * @param bound the timeout for a join
	 */
	Cluster(ComparedSystem system, int basePort, Duration bound) throws InterruptedException {
		this.system = system;
		this.basePort = basePort;
		this.bound = bound;
		List<String> beside = system.beside().command(basePort);
		if (!beside.isEmpty()) {
			NodeProcess process = new NodeProcess("beside", beside);
			this.processes.add(process);
			process.awaitPort(basePort, LIMIT);
		}
	}

	/**
	 * Start several nodes at the same time, and wait until each has a full view.
	 */
	void startTogether(int count) throws Exception {
		List<NodeProcess> together = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			together.add(launch());
		}
		for (NodeProcess node : together) {
			node.command("start");
		}
		this.members.addAll(together);
		List<Wait> waits = new ArrayList<>();
		for (NodeProcess node : together) {
			for (NodeProcess other : together) {
				if (node != other) {
					waits.add(new Wait(node, "up " + other.name()));
				}
			}
		}
		complete(waits);
		for (NodeProcess node : together) {
			node.require("started", LIMIT);
		}
	}

	/**
	 * Start one more node.
	 */
	Join join() throws Exception {
		NodeProcess node = launch();
		node.command("start");
		long start = node.require("start", LIMIT);
		long sees = complete(this.members.stream().map((other) -> new Wait(node, "up " + other.name())).toList());
		long seen = complete(this.members.stream().map((other) -> new Wait(other, "up " + node.name())).toList());
		node.require("started", LIMIT);
		this.members.add(node);
		return new Join(node, seconds(start, seen), seconds(node.spawned(), sees));
	}

	double leave(NodeProcess node, Duration limit) throws Exception {
		node.command("stop");
		return gone(node, node.require("stop", LIMIT), limit);
	}

	double kill(NodeProcess node, Duration limit) throws InterruptedException {
		return gone(node, node.kill(), limit);
	}

	/**
	 * Wait until all other nodes have detected a node as down.
	 * @param node the node
	 * @param since when the node was stopped, killed or frozen
	 * @param limit the timeout, counted from {@code since}
	 * @return the detection time
	 */
	double gone(NodeProcess node, long since, Duration limit) throws InterruptedException {
		this.members.remove(node);
		List<Wait> waits = this.members.stream().map((other) -> new Wait(other, "down " + node.name())).toList();
		return seconds(since, last(waits, since + limit.toNanos()));
	}

	List<NodeProcess> members() {
		return List.copyOf(this.members);
	}

	/**
	 * Start the process of one more node, without starting the node.
	 */
	NodeProcess launch() throws Exception {
		NodeProcess node = this.system.launch(++this.last, this.basePort);
		this.processes.add(node);
		long before = node.spawned();
		long ready = node.require("ready", LIMIT);
		if (ready < before || ready > System.nanoTime()) {
			throw new IllegalStateException("%s does not share the driver's clock: %d is not between %d and %d"
				.formatted(node.name(), ready, before, System.nanoTime()));
		}
		return node;
	}

	private long complete(List<Wait> waits) throws InterruptedException {
		long last = last(waits, System.nanoTime() + this.bound.toNanos());
		if (last == Long.MAX_VALUE) {
			throw new IllegalStateException("Events not reported within %d s: %s".formatted(this.bound.toSeconds(),
					waits.stream().filter(Wait::lacks).toList()));
		}
		return last;
	}

	/**
	 * Wait until all conditions hold together, and return the time of the latest event.
	 */
	private static long last(List<Wait> waits, long deadline) throws InterruptedException {
		long last = 0;
		long before;
		do {
			before = last;
			last = 0;
			for (Wait wait : waits) {
				last = Math.max(last, wait.node().await(wait.what(), deadline));
			}
		}
		while (last != before);
		return last;
	}

	private static double seconds(long from, long to) {
		return (to != Long.MAX_VALUE) ? (to - from) / 1e9 : Double.POSITIVE_INFINITY;
	}

	@Override
	public void close() {
		this.processes.forEach(NodeProcess::close);
	}

	/**
	 * The times of one join.
	 *
	 * @param node the joining node
	 * @param seen from its start call until all others see it
	 * @param process from process start until it has a full view
	 */
	record Join(NodeProcess node, double seen, double process) {
	}

	private record Wait(NodeProcess node, String what) {

		boolean lacks() {
			return !this.node.has(this.what);
		}

		@Override
		public String toString() {
			return this.node.name() + ": " + this.what;
		}

	}

}
