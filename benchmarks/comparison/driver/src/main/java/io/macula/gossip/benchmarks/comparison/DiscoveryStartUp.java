package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.util.List;

/**
 * Measures the start-up of a Spring Cloud application without a discovery client, with
 * the starter, and with Eureka's client and a running registry.
 */
final class DiscoveryStartUp {

	private static final DiscoverySystem NONE = new DiscoverySystem("none", "no discovery client", 0,
			() -> ClassPath.of("discovery").without((jar) -> jar.startsWith("macula-gossip")), List.of(), List.of());

	private static final List<DiscoverySystem> SYSTEMS = List.of(NONE, DiscoverySystem.OURS,
			DiscoverySystem.OURS_ENCRYPTED, DiscoverySystem.EUREKA);

	private DiscoveryStartUp() {
	}

	static void measure(int rounds) throws IOException, InterruptedException {
		double[][] times = new double[SYSTEMS.size()][rounds];
		try (NodeProcess registry = new NodeProcess("registry", DiscoverySystem.EUREKA.registryCommand())) {
			registry.awaitPort(DiscoverySystem.REGISTRY_PORT, DiscoveryScenario.LIMIT);
			// Warms up the registry
			start(DiscoverySystem.EUREKA);
			for (int round = 0; round < rounds; round++) {
				for (int turn = 0; turn < SYSTEMS.size(); turn++) {
					int system = (round + turn) % SYSTEMS.size();
					times[system][round] = start(SYSTEMS.get(system));
				}
			}
		}
		System.out.println(Machine.describe());
		Table table = new Table("System", "Process start to ready", "Added, medians of " + rounds);
		double plain = Samples.median(Samples.sorted(times[0]));
		for (int system = 0; system < SYSTEMS.size(); system++) {
			double[] sorted = Samples.sorted(times[system]);
			table.row(SYSTEMS.get(system).title(), Measure.JOIN_PROCESS.summary(sorted),
					Math.round(100 * (Samples.median(sorted) / plain - 1)) + " %");
		}
	}

	private static double start(DiscoverySystem system) throws IOException, InterruptedException {
		try (NodeProcess application = new NodeProcess("orders", system.command("Orders", 0))) {
			return (application.require("ready", DiscoveryScenario.LIMIT) - application.spawned()) / 1e9;
		}
	}

}
