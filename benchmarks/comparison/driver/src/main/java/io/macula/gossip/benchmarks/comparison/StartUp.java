package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.util.List;

/**
 * Measures the allocation that the starter adds to the start of a Spring MVC application.
 * {@link DiscoveryStartUp} measures the time.
 */
final class StartUp {

	private StartUp() {
	}

	/**
	 * Start the application with and without the starter, and print what it allocates.
	 * @param runs the number of starts of each kind
	 */
	static void measure(int runs) throws IOException, InterruptedException {
		if (runs == 0) {
			return;
		}
		Table table = new Table("Allocated at start-up", "without", "with", "added, medians of " + runs);
		for (int classes : (runs > 1) ? List.of(300, 3000) : List.of(300)) {
			try (GeneratedBeans beans = new GeneratedBeans(classes)) {
				JavaProgram program = beans.addTo(application(classes));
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

	private static JavaProgram application(int classes) {
		return JavaProgram.of("boot-web", "boot.Application")
			.withJvmOptions("-Dmacula.gossip.interfaces=127.0.0.1", "-Dserver.port=0",
					"-Dspring.application.name=orders", "-Dbeans=" + classes);
	}

}
