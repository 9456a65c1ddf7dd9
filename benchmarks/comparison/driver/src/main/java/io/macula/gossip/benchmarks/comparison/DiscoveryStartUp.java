package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.util.List;

/**
 * Measures the start-up of a Spring Cloud application without a discovery client, with
 * the starter or its baseline, and with Eureka's client and a running registry.
 */
final class DiscoveryStartUp {

	private static final DiscoverySystem NONE = new DiscoverySystem("none", "no discovery client", 0,
			() -> ClassPath.of("discovery").without((jar) -> jar.startsWith("macula-gossip")), List.of(), List.of());

	private static final DiscoverySystem BASELINE = new DiscoverySystem("baseline", "baseline", 0,
			() -> ClassPath.of("discovery").withBaseline(), DiscoverySystem.OURS_ENCRYPTED.properties(), List.of());

	private static final String LEADER = "-Dmacula.gossip.leader.enabled=true";

	private DiscoveryStartUp() {
	}

	static void measure(int rounds) throws IOException, InterruptedException {
		List<Kind> kinds = List.of(new Kind(NONE.title(), orders(NONE)),
				new Kind("ours, standalone", orders(DiscoverySystem.OURS_ENCRYPTED, "-Dmacula.gossip.standalone=true")),
				new Kind("ours, encrypted", orders(DiscoverySystem.OURS_ENCRYPTED)),
				new Kind("ours, encrypted, with a leader", orders(DiscoverySystem.OURS_ENCRYPTED, LEADER)),
				new Kind("baseline, encrypted, with a leader", orders(BASELINE, LEADER)),
				new Kind("Eureka's client", orders(DiscoverySystem.EUREKA)),
				new Kind(NONE.title() + ", with CDS", new ClassArchive(orders(NONE))),
				new Kind("ours, encrypted, with CDS", new ClassArchive(orders(DiscoverySystem.OURS_ENCRYPTED))));
		double[][] times = new double[kinds.size()][rounds];
		try (NodeProcess registry = new NodeProcess("registry", DiscoverySystem.EUREKA.registryCommand())) {
			registry.awaitPort(DiscoverySystem.REGISTRY_PORT, DiscoveryScenario.LIMIT);
			// Warms up the registry
			start(orders(DiscoverySystem.EUREKA));
			for (int round = 0; round < rounds; round++) {
				for (int turn = 0; turn < kinds.size(); turn++) {
					int system = (round + turn) % kinds.size();
					times[system][round] = start(kinds.get(system).launcher());
				}
			}
		}
		System.out.println(Machine.describe());
		Table table = new Table("System", "Process start to ready", "Added, medians of " + rounds);
		double plain = Samples.median(Samples.sorted(times[0]));
		for (int system = 0; system < kinds.size(); system++) {
			double[] sorted = Samples.sorted(times[system]);
			table.row(kinds.get(system).title(), Measure.JOIN_PROCESS.summary(sorted),
					Math.round(100 * (Samples.median(sorted) / plain - 1)) + " %");
		}
	}

	private static ComparedSystem.Launcher orders(DiscoverySystem system, String... jvmOptions) {
		ComparedSystem.Launcher launcher = (index, port) -> system.command("Orders", port);
		return launcher.adding(jvmOptions);
	}

	private static double start(ComparedSystem.Launcher launcher) throws IOException, InterruptedException {
		try (NodeProcess application = new NodeProcess("orders", launcher.command(0, 0))) {
			return (application.require("ready", DiscoveryScenario.LIMIT) - application.spawned()) / 1e9;
		}
	}

	private record Kind(String title, ComparedSystem.Launcher launcher) {
	}

}
