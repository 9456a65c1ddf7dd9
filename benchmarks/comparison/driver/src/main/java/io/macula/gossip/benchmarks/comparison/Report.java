package io.macula.gossip.benchmarks.comparison;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints the samples of a comparison.
 */
final class Report {

	private final Samples samples;

	private final PrintStream out;

	Report(Samples samples, PrintStream out) {
		this.samples = samples;
		this.out = out;
	}

	/**
	 * Print a row for each system and a column for each measure.
	 */
	void printSystems(List<ComparedSystem> systems) {
		List<Measure> measures = Arrays.stream(Measure.values())
			.filter((measure) -> systems.stream().anyMatch((system) -> !cell(system.key(), measure).isEmpty()))
			.toList();
		Table table = new Table(this.out,
				Stream.concat(Stream.of("system"), measures.stream().map(Measure::title)).toList());
		for (ComparedSystem system : systems) {
			String failure = this.samples.failures().get(system.key());
			List<String> cells = measures.stream().map((measure) -> cell(system.key(), measure)).toList();
			if (failure != null) {
				table.row(system.title(), "FAILED: " + failure);
			}
			else if (!cells.stream().allMatch(String::isEmpty)) {
				table.row(Stream.concat(Stream.of(system.title()), cells.stream()).toArray());
			}
		}
	}

	private String cell(String system, Measure measure) {
		return measure.summary(this.samples.values(system, measure));
	}

}
