package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures the time and allocation that the starter adds to the start of a Spring MVC
 * application, from process start until {@code SpringApplication.run} returns.
 */
final class StartUp {

	private StartUp() {
	}

	/**
	 * Start the application without the starter and with each kind of node, and print the
	 * times.
	 * @param rounds the number of starts of each kind
	 */
	static void measure(int rounds) throws IOException, InterruptedException {
		if (rounds == 0) {
			return;
		}
		// A standalone application has a leader, so its counterpart has one too
		String[] production = { "-Dmacula.gossip.secret=comparison", "-Dmacula.gossip.leader.enabled=true" };
		compareTimes(List.of(new Kind("no starter", application().withoutStarter()),
				new Kind("default settings", application()),
				new Kind("encrypted, with a leader", application(production)),
				new Kind("standalone", application("-Dmacula.gossip.standalone=true"))), rounds);
		compareAllocation(Math.min(rounds, 3));
	}

	private static void compareAllocation(int runs) throws IOException, InterruptedException {
		Table table = new Table("Allocated at start-up", "without", "with", "added, medians of " + runs);
		for (int classes : (runs > 1) ? List.of(300, 3000) : List.of(300)) {
			try (GeneratedBeans beans = new GeneratedBeans(classes)) {
				JavaProgram program = beans.addTo(application("-Dbeans=" + classes));
				long without = megabytes(program.withoutStarter(), runs);
				long with = megabytes(program, runs);
				table.row(classes + " bean classes", without + " MB", with + " MB", (with - without) + " MB");
			}
		}
	}

	private static long megabytes(JavaProgram program, int runs) throws IOException, InterruptedException {
		double[] bytes = new double[runs];
		for (int i = 0; i < runs; i++) {
			try (NodeProcess application = new NodeProcess("application", program.command(1, 0))) {
				application.command("start");
				application.require("started");
				bytes[i] = Double.parseDouble(application.ask("allocated"));
			}
		}
		return Math.round(Samples.median(Samples.sorted(bytes)) / 1e6);
	}

	private static JavaProgram application(String... settings) {
		Stream<String> common = Stream.of("-Dmacula.gossip.interfaces=127.0.0.1", "-Dserver.port=0",
				"-Dspring.application.name=orders");
		return JavaProgram.of("boot-web", "boot.Application")
			.withJvmOptions(Stream.concat(common, Stream.of(settings)).toArray(String[]::new));
	}

	/**
	 * Compare each kind with the first. The order rotates, so that a change in the
	 * machine's speed affects all kinds alike.
	 */
	private static void compareTimes(List<Kind> kinds, int rounds) throws IOException, InterruptedException {
		double[][] seconds = new double[kinds.size()][rounds];
		for (int round = 0; round < rounds; round++) {
			for (int i = 0; i < kinds.size(); i++) {
				int kind = (round + i) % kinds.size();
				seconds[kind][round] = start(kinds.get(kind).program());
			}
		}
		Table table = new Table("Spring MVC on Tomcat", "process start to ready", "added, medians of " + rounds);
		double plain = Samples.median(Samples.sorted(seconds[0]));
		for (int kind = 0; kind < kinds.size(); kind++) {
			double[] sorted = Samples.sorted(seconds[kind]);
			table.row(kinds.get(kind).title(), Measure.JOIN_PROCESS.summary(sorted),
					String.format(Locale.ROOT, "%.1f %%", 100 * (Samples.median(sorted) / plain - 1)));
		}
	}

	private static double start(JavaProgram program) throws IOException, InterruptedException {
		try (NodeProcess application = new NodeProcess("application", program.command(1, 0))) {
			application.command("start");
			return (application.require("started") - application.spawned()) / 1e9;
		}
	}

	private record Kind(String title, JavaProgram program) {
	}

}
