package io.macula.gossip.benchmarks.comparison;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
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

	/**
	 * Print this library beside JGroups, for each kind of process in which both finished.
	 */
	void printBesideJGroups() {
		Table table = new Table(this.out, List.of("process", "measure", "ours", "JGroups", "ours / JGroups"));
		printPair(table, "plain JVM", "ours", "jgroups");
		printPair(table, "Spring Boot", "ours-boot", "jgroups-boot");
	}

	private void printPair(Table table, String process, String ours, String jgroups) {
		if (this.samples.failures().containsKey(ours) || this.samples.failures().containsKey(jgroups)) {
			return;
		}
		for (Measure measure : List.of(Measure.JOIN_PROCESS, Measure.KILL, Measure.LEAVE, Measure.FREEZE,
				Measure.HEAP)) {
			if (!cell(ours, measure).isEmpty() && !cell(jgroups, measure).isEmpty()) {
				OptionalDouble ratio = this.samples.ratio(ours, jgroups, measure);
				table.row(process, measure.title(), cell(ours, measure), cell(jgroups, measure),
						(ratio.isPresent() && ratio.getAsDouble() > 0) ? ratio(ratio.getAsDouble()) : "");
			}
		}
	}

	private static String ratio(double ratio) {
		return (ratio < 0.1) ? "1/" + Math.round(1 / ratio) : String.format(Locale.ROOT, "%.2f", ratio);
	}

	private String cell(String system, Measure measure) {
		return measure.summary(this.samples.values(system, measure));
	}

}
