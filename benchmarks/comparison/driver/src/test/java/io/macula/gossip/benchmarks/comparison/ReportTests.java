package io.macula.gossip.benchmarks.comparison;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReportTests {

	private static final ComparedSystem OURS = new ComparedSystem("ours", "Ours", (index, port) -> List.of());

	private static final ComparedSystem OTHER = new ComparedSystem("other", "Other", (index, port) -> List.of());

	private final Samples samples = new Samples();

	private final ByteArrayOutputStream output = new ByteArrayOutputStream();

	private final Report report = new Report(this.samples, new PrintStream(this.output));

	@Test
	void rowShouldShowMedianAndRange() {
		this.samples.add("ours", Measure.KILL, 0.005);
		for (double value : new double[] { 0.02, 0.01, 12 }) {
			this.samples.add("other", Measure.KILL, value);
		}
		this.report.printSystems(List.of(OURS, OTHER));
		assertThat(this.output.toString().strip()).isEqualTo("""
				| system | crash |
				| --- | --- |
				| Ours | 5.0 ms |
				| Other | 20 ms (10 ms to 12.0 s) |""");
	}

	@Test
	void whenBothRanShouldCompareWithJGroupsInTheSameKindOfProcess() {
		this.samples.add("ours", Measure.KILL, 0.01);
		this.samples.add("jgroups", Measure.KILL, 0.8);
		this.samples.add("ours-boot", Measure.JOIN_PROCESS, 3);
		this.samples.add("jgroups-boot", Measure.JOIN_PROCESS, 2);
		this.report.printBesideJGroups();
		assertThat(this.output.toString().strip()).endsWith("""
				| plain JVM | crash | 10 ms | 800 ms | 1/80 |
				| Spring Boot | process start to full view | 3000 ms | 2000 ms | 1.50 |""");
	}

	@Test
	void whenSystemFailsShouldShowTheErrorInItsRow() {
		this.samples.attempt("other", () -> {
			throw new IllegalStateException("a|b\nc");
		});
		this.report.printSystems(List.of(OTHER));
		assertThat(this.output.toString().strip()).endsWith("| Other | FAILED: a/b c |");
	}

	@Test
	void whenSystemFailsShouldNotCompareItsPartialSamples() {
		for (String system : List.of("ours", "jgroups", "ours-boot", "jgroups-boot")) {
			this.samples.add(system, Measure.KILL, 1);
		}
		this.samples.attempt("jgroups-boot", () -> {
			throw new IllegalStateException("timed out");
		});
		this.report.printBesideJGroups();
		assertThat(this.output.toString()).contains("plain JVM").doesNotContain("Spring Boot");
	}

	@Test
	void timeoutShouldBeShownAsNotSeen() {
		assertThat(Measure.FREEZE.summary(Double.POSITIVE_INFINITY)).isEqualTo("not seen");
		assertThat(Measure.FREEZE.summary(1, 2, Double.POSITIVE_INFINITY)).isEqualTo("2000 ms (1000 ms to not seen)");
	}

}
