package io.macula.gossip.benchmarks.comparison;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the time to detect a frozen node. The clusters of all systems run at the same
 * time, so that the long waits overlap. Each round has new clusters, because Pekko admits
 * no node while a member is unreachable.
 */
final class Freezes {

	private static final int NODES = 3;

	private final Options options;

	private final Samples samples;

	private final Map<ComparedSystem, Cluster> clusters = new LinkedHashMap<>();

	Freezes(Options options, Samples samples) {
		this.options = options;
		this.samples = samples;
	}

	void measure(List<ComparedSystem> systems, Ports ports) {
		for (int round = 0; round < this.options.number("--freezes"); round++) {
			try {
				for (ComparedSystem system : systems) {
					this.samples.attempt(system.key(), () -> start(system, ports.next()));
				}
				freeze();
			}
			finally {
				this.clusters.values().forEach(Cluster::close);
				this.clusters.clear();
			}
		}
	}

	private void start(ComparedSystem system, int port) throws Exception {
		Cluster cluster = new Cluster(system, port, this.options.seconds("--bound"));
		this.clusters.put(system, cluster);
		cluster.startTogether(NODES);
	}

	/**
	 * Add a node to every cluster, then freeze those nodes. Events carry timestamps, so
	 * waiting for the clusters in sequence does not affect the times.
	 */
	private void freeze() {
		Map<ComparedSystem, NodeProcess> joined = new LinkedHashMap<>();
		this.clusters.forEach((system, cluster) -> this.samples.attempt(system.key(),
				() -> joined.put(system, cluster.join().node())));
		Map<ComparedSystem, Long> frozen = new LinkedHashMap<>();
		joined.forEach((system, node) -> this.samples.attempt(system.key(), () -> frozen.put(system, node.freeze())));
		frozen.forEach((system, since) -> this.samples.attempt(system.key(), () -> {
			NodeProcess node = joined.get(system);
			this.samples.add(system.key(), Measure.FREEZE,
					this.clusters.get(system).gone(node, since, this.options.seconds("--missed-bound")));
			node.close();
		}));
	}

}
