package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Divides a join into its phases, and into CPU time and waits, for this library and
 * JGroups. Each join has a new cluster, and the variants alternate.
 */
final class JoinPhases {

	/** Time for the nodes to finish compiling their start-up code. */
	private static final Duration SETTLING = Duration.ofSeconds(15);

	private JoinPhases() {
	}

	static void measure(Options options) throws Exception {
		List<Variant> variants = new ArrayList<>();
		for (ComparedSystem system : List.of(Systems.oursWithASecret(), Systems.jgroupsInBoot())) {
			variants.add(new Variant(system, "", system.launcher(), false));
			variants.add(new Variant(system, ", settled", system.launcher(), true));
			variants.add(new Variant(system, ", archive", new ClassArchive(system.launcher()), false));
			variants.add(new Variant(system, ", archive with a link", ClassArchive.trainedWithALink(system.launcher()),
					false));
		}
		variants.removeIf((variant) -> !options.only().isEmpty() && !options.only().contains(variant.system().key()));
		Map<String, Map<Variant, List<Double>>> rows = new LinkedHashMap<>();
		Ports ports = new Ports();
		for (int round = 0; round < options.number("--rounds"); round++) {
			for (Variant variant : variants) {
				System.err.println("Round %d: %s".formatted(round + 1, variant.title()));
				join(variant, options, ports.next())
					.forEach((row, seconds) -> rows.computeIfAbsent(row, (key) -> new LinkedHashMap<>())
						.computeIfAbsent(variant, (key) -> new ArrayList<>())
						.add(seconds));
			}
		}
		System.out.println(Machine.describe());
		Table table = new Table(
				Stream.concat(Stream.of("Median, ms"), variants.stream().map(Variant::title)).toArray(String[]::new));
		rows.forEach((row, values) -> table
			.row(Stream.<Object>concat(Stream.of(row), values.values().stream().map(JoinPhases::medianMillis))
				.toArray()));
	}

	private static long medianMillis(List<Double> seconds) {
		return Math.round(1000 * Samples.median(seconds.stream().mapToDouble(Double::doubleValue).sorted().toArray()));
	}

	private static Map<String, Double> join(Variant variant, Options options, int basePort) throws Exception {
		ComparedSystem system = new ComparedSystem(variant.system().key(), variant.title(), variant.launcher());
		try (Cluster cluster = new Cluster(system, basePort, options.seconds("--bound"));
				IdleTime idle = new IdleTime()) {
			cluster.startTogether(options.number("--nodes"));
			List<NodeProcess> others = cluster.members();
			if (variant.settled() && !others.get(0).lives(SETTLING)) {
				throw new IllegalStateException("A node has exited before the join");
			}
			double before = cpuSeconds(others);
			NodeProcess node = cluster.launch();
			node.command("start");
			long fullView = 0;
			for (NodeProcess other : others) {
				fullView = Math.max(fullView, node.require("up " + other.name()));
			}
			Map<String, Double> seconds = phases(node, fullView);
			seconds.put("CPU of the joining node", node.cpuSeconds());
			seconds.put("CPU of the other nodes", cpuSeconds(others) - before);
			seconds.put("Waits, with no thread runnable", idle.between(node.spawned(), fullView));
			node.require("started");
			for (NodeProcess other : others) {
				other.require("up " + node.name());
			}
			seconds.put("Orderly stop detected", cluster.leave(node, options.seconds("--missed-bound")));
			return seconds;
		}
	}

	private static Map<String, Double> phases(NodeProcess node, long fullView) throws InterruptedException {
		Map<String, Double> seconds = new LinkedHashMap<>();
		seconds.put("Process start to full view", (fullView - node.spawned()) / 1e9);
		seconds.put("JVM", (node.require("ready") - node.spawned()) / 1e9);
		seconds.put("Context", (node.require("node-starting") - node.require("ready")) / 1e9);
		seconds.put("Node's start", (node.require("node-started") - node.require("node-starting")) / 1e9);
		seconds.put("Discovery, challenges and handshakes", (fullView - node.require("node-started")) / 1e9);
		return seconds;
	}

	private static double cpuSeconds(List<NodeProcess> nodes) throws IOException {
		double sum = 0;
		for (NodeProcess node : nodes) {
			sum += node.cpuSeconds();
		}
		return sum;
	}

	/**
	 * A column of the table.
	 *
	 * @param system the system
	 * @param suffix what distinguishes the variant
	 * @param launcher provides the command line of a node
	 * @param settled whether the other nodes get time to settle before the join
	 */
	private record Variant(ComparedSystem system, String suffix, ComparedSystem.Launcher launcher, boolean settled) {

		String title() {
			return this.system.key() + this.suffix;
		}

	}

}
