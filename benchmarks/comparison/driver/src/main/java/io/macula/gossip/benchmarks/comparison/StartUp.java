package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * Measures the time and allocation that the starter adds to the start of a Spring MVC
 * application, from process start until {@code SpringApplication.run} returns.
 */
final class StartUp {

	private StartUp() {
	}

	/**
	 * Start the application with and without the starter, then with and without
	 * encryption, and print the times.
	 * @param pairs the number of starts of each kind
	 */
	static void measure(int pairs) throws IOException, InterruptedException {
		if (pairs == 0) {
			return;
		}
		JavaProgram with = JavaProgram.of("boot-web", "boot.Application")
			.withJvmOptions("-Dmacula.gossip.interfaces=127.0.0.1", "-Dserver.port=0");
		Table table = new Table("Spring MVC on Tomcat", "without", "with", "added, median of " + pairs + " pairs");
		compare(table, "the starter", with.withoutStarter(), with, pairs);
		compare(table, "the starter, standalone", with.withoutStarter(), JavaProgram.of("boot-web", "boot.Application")
			.withJvmOptions("-Dmacula.gossip.standalone=true", "-Dserver.port=0"), pairs);
		compare(table, "encryption", withSecret("off"), withSecret("preferred"), pairs);
		compareAllocation(Math.min(pairs, 3));
	}

	private static void compareAllocation(int runs) throws IOException, InterruptedException {
		Table table = new Table("Allocated at start-up", "without", "with", "added, medians of " + runs);
		for (int classes : (runs > 1) ? List.of(300, 3000) : List.of(300)) {
			try (GeneratedBeans beans = new GeneratedBeans(classes)) {
				JavaProgram program = beans.addTo(JavaProgram.of("boot-web", "boot.Application")
					.withJvmOptions("-Dmacula.gossip.interfaces=127.0.0.1", "-Dserver.port=0", "-Dbeans=" + classes));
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

	private static JavaProgram withSecret(String encryption) {
		return JavaProgram.of("boot-web", "boot.Application")
			.withJvmOptions("-Dmacula.gossip.interfaces=127.0.0.1", "-Dserver.port=0",
					"-Dmacula.gossip.secret=comparison", "-Dmacula.gossip.distribution.encryption=" + encryption);
	}

	private static void compare(Table table, String title, JavaProgram without, JavaProgram with, int pairs)
			throws IOException, InterruptedException {
		double[] plain = new double[pairs];
		double[] starter = new double[pairs];
		double[] percent = new double[pairs];
		for (int i = 0; i < pairs; i++) {
			// Alternate the order, so that neither kind always follows the other
			if (i % 2 == 0) {
				starter[i] = start(with);
				plain[i] = start(without);
			}
			else {
				plain[i] = start(without);
				starter[i] = start(with);
			}
			percent[i] = 100 * (starter[i] / plain[i] - 1);
		}
		percent = Samples.sorted(percent);
		table.row(title, Measure.JOIN_PROCESS.summary(Samples.sorted(plain)),
				Measure.JOIN_PROCESS.summary(Samples.sorted(starter)), String.format(Locale.ROOT,
						"%.1f %% (%.1f to %.1f)", Samples.median(percent), percent[0], percent[pairs - 1]));
	}

	private static double start(JavaProgram program) throws IOException, InterruptedException {
		try (NodeProcess application = new NodeProcess("application", program.command(1, 0))) {
			application.command("start");
			return (application.require("started") - application.spawned()) / 1e9;
		}
	}

}
