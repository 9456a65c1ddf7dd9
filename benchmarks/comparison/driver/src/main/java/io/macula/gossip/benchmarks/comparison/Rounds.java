package io.macula.gossip.benchmarks.comparison;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures join, orderly stop and crash. Each stop and each crash is the first departure
 * from a new cluster, because a later one runs code that is already loaded. The systems
 * alternate, so that background load affects all of them alike.
 */
final class Rounds {

	private final Options options;

	private final Samples samples;

	private final Ports ports;

	Rounds(Options options, Samples samples, Ports ports) {
		this.options = options;
		this.samples = samples;
		this.ports = ports;
	}

	void measure(List<ComparedSystem> systems) {
		for (int round = 0; round < this.options.number("--rounds"); round++) {
			// A smoke test needs no accurate times, so its systems run in parallel
			Stream<ComparedSystem> turns = this.options.isShort() ? systems.parallelStream() : systems.stream();
			turns.forEach((system) -> this.samples.attempt(system.key(), () -> round(system)));
		}
	}

	private void round(ComparedSystem system) throws Exception {
		Duration missed = this.options.seconds("--missed-bound");
		try (Cluster cluster = cluster(system)) {
			add(system, Measure.KILL, cluster.kill(startNodes(system, cluster), missed));
		}
		if (!this.options.isShort()) {
			try (Cluster cluster = cluster(system)) {
				add(system, Measure.LEAVE, cluster.leave(startNodes(system, cluster), missed));
			}
		}
	}

	private Cluster cluster(ComparedSystem system) throws InterruptedException {
		return new Cluster(system, this.ports.next(), this.options.seconds("--bound"));
	}

	/**
	 * Start the nodes, and return the last one, whose join is measured.
	 */
	private NodeProcess startNodes(ComparedSystem system, Cluster cluster) throws Exception {
		cluster.startTogether(this.options.number("--nodes"));
		Cluster.Join join = cluster.join();
		add(system, Measure.JOIN_SEEN, join.seen());
		add(system, Measure.JOIN_PROCESS, join.process());
		return join.node();
	}

	private void add(ComparedSystem system, Measure measure, double value) {
		this.samples.add(system.key(), measure, value);
	}

}
