package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Measures the heap that a linked node adds to the same kind of process without a node.
 */
final class Heap {

	private static final Map<String, JavaProgram> BASELINES = baselines();

	private final Options options;

	private final Samples samples;

	private final Ports ports;

	Heap(Options options, Samples samples, Ports ports) {
		this.options = options;
		this.samples = samples;
		this.ports = ports;
	}

	private static Map<String, JavaProgram> baselines() {
		JavaProgram jvm = JavaProgram.of("bare", "IdleNode");
		JavaProgram boot = JavaProgram.of("boot", "boot.Application").withoutStarter();
		return Map.of("ours", jvm, "jgroups", jvm, "ours-boot", boot, "jgroups-boot", boot);
	}

	void measure(List<ComparedSystem> systems) {
		if (this.options.number("--links") > 0) {
			(this.options.isShort() ? systems.parallelStream() : systems.stream())
				.filter((system) -> BASELINES.containsKey(system.key()))
				.forEach((system) -> this.samples.attempt(system.key(), () -> measure(system)));
		}
	}

	private void measure(ComparedSystem system) throws Exception {
		try (NodeProcess baseline = new NodeProcess("baseline", BASELINES.get(system.key()).command(1, 0));
				Cluster cluster = new Cluster(system, this.ports.next(), this.options.seconds("--bound"))) {
			baseline.command("start");
			baseline.require("started");
			cluster.startTogether(1);
			for (int i = 0; i < this.options.number("--links"); i++) {
				cluster.join();
			}
			double empty = megabytes(baseline);
			for (NodeProcess node : cluster.members()) {
				this.samples.add(system.key(), Measure.HEAP, megabytes(node) - empty);
			}
		}
	}

	private static double megabytes(NodeProcess process) throws IOException, InterruptedException {
		return Long.parseLong(process.ask("heap")) / 1024.0 / 1024.0;
	}

}
