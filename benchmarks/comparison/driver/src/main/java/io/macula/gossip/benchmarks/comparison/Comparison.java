package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the join time, failure detection time and heap use of this library and other
 * systems. Each node is a process, and all run in one network namespace.
 */
public final class Comparison {

	private Comparison() {
	}

	/**
	 * Measure, and print the table.
	 * @param args see {@link Options#USAGE}
	 * @throws Exception if the network namespace or a temporary directory cannot be
	 * created
	 */
	public static void main(String[] args) throws Exception {
		try {
			Options options = Options.parse(args);
			System.exit(NetworkNamespace.here() ? measure(options) : NetworkNamespace.run(Comparison.class, args));
		}
		catch (IllegalArgumentException ex) {
			System.err.println(ex.getMessage());
			System.exit(2);
		}
	}

	private static int measure(Options options) throws Exception {
		if (options.isPhases()) {
			JoinPhases.measure(options);
			return 0;
		}
		Samples samples = new Samples();
		String load = Machine.load();
		Path directory = Files.createTempDirectory("comparison");
		try {
			List<ComparedSystem> systems = Systems.all(options, directory);
			Ports ports = new Ports();
			new Rounds(options, samples, ports).measure(systems);
			new Heap(options, samples, ports).measure(systems);
			new Freezes(options, samples).measure(systems, ports);
			System.out.println(Machine.describe());
			System.out.println(Systems.versions());
			System.out.println("Load average before and after: %s, %s".formatted(load, Machine.load()));
			System.out.println("Delay from a node's timestamp until the driver reads it: "
					+ Measure.KILL.summary(NodeProcess.delays()));
			Report report = new Report(samples, System.out);
			report.printSystems(systems);
			report.printBesideJGroups();
			StartUp.measure(options.number("--start-up"));
			return samples.failures().isEmpty() ? 0 : 1;
		}
		finally {
			delete(directory);
		}
	}

	private static void delete(Path directory) throws IOException {
		try (Stream<Path> files = Files.walk(directory)) {
			for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
				Files.delete(file);
			}
		}
	}

}
