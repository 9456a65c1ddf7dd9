package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A caller and two instances of {@code orders}. Each round replaces both instances in
 * turn, and then kills one. The main thread owns this class.
 */
final class DiscoveryScenario implements AutoCloseable {

	/** The limit of every wait. */
	static final Duration LIMIT = Duration.ofMinutes(2);

	/** The pause after an instance is ready, and after one has exited. */
	private static final Duration PAUSE = Duration.ofSeconds(3);

	/** An instance counts as removed when it has had no request for this time. */
	private static final Duration QUIET = Duration.ofSeconds(2);

	private final DiscoverySystem system;

	private final Ports ports;

	private final List<NodeProcess> processes = new ArrayList<>();

	private final List<Instance> instances = new ArrayList<>();

	DiscoveryScenario(DiscoverySystem system, Ports ports) {
		this.system = system;
		this.ports = ports;
	}

	Result run(int rounds) throws IOException, InterruptedException {
		if (!this.system.registry().isEmpty()) {
			start("registry", this.system.registryCommand()).awaitPort(DiscoverySystem.REGISTRY_PORT, LIMIT);
		}
		this.instances.add(startInstance());
		NodeProcess caller = start("caller", this.system.command("Caller", this.ports.next()));
		caller.require("ready", LIMIT);
		Result result = new Result(new Requests(), new Requests(), new ArrayList<>(), new ArrayList<>());
		for (int round = 0; round < rounds; round++) {
			this.instances.add(startInstance());
			for (Instance instance : this.instances) {
				caller.require(instance.firstRequest(), LIMIT);
			}
			pause(caller, PAUSE);
			restart(caller, result);
			kill(caller, result);
		}
		return result;
	}

	private void restart(NodeProcess caller, Result result) throws IOException, InterruptedException {
		List<Instance> old = List.copyOf(this.instances);
		this.instances.clear();
		result.restart().begin(caller);
		for (Instance instance : old) {
			this.instances.add(startInstance());
			pause(caller, PAUSE);
			instance.process().terminate();
			if (instance.process().lives(LIMIT)) {
				throw new IllegalStateException(instance.process().name() + " did not exit after SIGTERM");
			}
			pause(caller, PAUSE);
		}
		result.restart().end(caller);
		for (Instance instance : this.instances) {
			long first = caller.await(instance.firstRequest(), instance.ready() + LIMIT.toNanos());
			result.readyToFirst().add(seconds(instance.ready(), first));
		}
	}

	private void kill(NodeProcess caller, Result result) throws IOException, InterruptedException {
		Instance instance = this.instances.remove(0);
		// An instance that gets no requests would appear to be removed at once
		caller.require(instance.firstRequest(), LIMIT);
		if (System.nanoTime() - lastRequest(caller, instance) > QUIET.toNanos()) {
			throw new IllegalStateException(instance.process().name() + " gets no requests before SIGKILL");
		}
		result.kill().begin(caller);
		long killed = instance.process().kill();
		long last;
		do {
			pause(caller, QUIET.dividedBy(2));
			last = lastRequest(caller, instance);
		}
		while (System.nanoTime() - last < QUIET.toNanos() && last - killed <= LIMIT.toNanos());
		result.kill().end(caller);
		result.killToLast().add(seconds(killed, last));
	}

	private Instance startInstance() throws InterruptedException {
		int port = this.ports.next();
		NodeProcess process = start("orders:" + port, this.system.command("Orders", port));
		return new Instance(process, port, process.require("ready", LIMIT));
	}

	private NodeProcess start(String name, List<String> command) {
		NodeProcess process = NodeProcess.start(name, command);
		this.processes.add(process);
		return process;
	}

	private static long lastRequest(NodeProcess caller, Instance instance) throws IOException, InterruptedException {
		return Long.parseLong(caller.ask("last " + instance.port()));
	}

	private static void pause(NodeProcess caller, Duration time) throws InterruptedException {
		if (!caller.lives(time)) {
			throw new IllegalStateException("The caller exited");
		}
	}

	private static double seconds(long from, long to) {
		return (to > from + LIMIT.toNanos()) ? Double.POSITIVE_INFINITY : Math.max(0, to - from) / 1e9;
	}

	@Override
	public void close() {
		this.processes.forEach(NodeProcess::close);
	}

	/**
	 * The measurements of all rounds. Times are seconds: zero if the request came before
	 * the event, and infinite above the limit.
	 *
	 * @param restart requests during the rolling restarts
	 * @param kill requests after SIGKILL
	 * @param killToLast times from SIGKILL to the last request routed to that instance
	 * @param readyToFirst times from ready to the first request routed to that instance
	 */
	record Result(Requests restart, Requests kill, List<Double> killToLast, List<Double> readyToFirst) {
	}

	/**
	 * Counts the requests that complete between each begin and end.
	 */
	static final class Requests {

		private long failed;

		private long total;

		private void begin(NodeProcess caller) throws IOException, InterruptedException {
			this.failed -= Long.parseLong(caller.ask("failed"));
			this.total -= Long.parseLong(caller.ask("total"));
		}

		private void end(NodeProcess caller) throws IOException, InterruptedException {
			this.failed += Long.parseLong(caller.ask("failed"));
			this.total += Long.parseLong(caller.ask("total"));
		}

		long failed() {
			return this.failed;
		}

		long total() {
			return this.total;
		}

	}

	private record Instance(NodeProcess process, int port, long ready) {

		String firstRequest() {
			return "first " + this.port;
		}

	}

}
