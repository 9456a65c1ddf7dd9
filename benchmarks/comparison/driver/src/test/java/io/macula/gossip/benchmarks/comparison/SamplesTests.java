package io.macula.gossip.benchmarks.comparison;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SamplesTests {

	private final Samples samples = new Samples();

	@Test
	void medianOfOddCountShouldBeTheMiddleValue() {
		assertThat(Samples.median(Samples.sorted(3, 1, 2))).isEqualTo(2);
	}

	@Test
	void medianOfEvenCountShouldBeTheMeanOfTheMiddleValues() {
		assertThat(Samples.median(Samples.sorted(4, 1, 2, 3))).isEqualTo(2.5);
	}

	@Test
	void whenHalfTheRoundsTimeOutMedianShouldBeInfinite() {
		assertThat(Samples.median(Samples.sorted(1, Double.POSITIVE_INFINITY))).isInfinite();
	}

	@Test
	void ratioShouldCompareMedians() {
		add(this.samples, "other", 3, 4, 5);
		add(this.samples, "ours", 2);
		assertThat(this.samples.ratio("other", "ours", Measure.KILL)).hasValue(2);
	}

	@Test
	void whenSamplesAreMissingOrTimedOutRatioShouldBeEmpty() {
		add(this.samples, "other", 3);
		add(this.samples, "unseen", Double.POSITIVE_INFINITY);
		assertThat(this.samples.ratio("other", "ours", Measure.KILL)).isEmpty();
		assertThat(this.samples.ratio("unseen", "other", Measure.KILL)).isEmpty();
	}

	@Test
	void whenAttemptThrowsShouldRecordTheFailure() {
		this.samples.attempt("other", () -> {
			throw new IllegalStateException("no such thing");
		});
		assertThat(this.samples.failures()).containsEntry("other", "no such thing");
	}

	private static void add(Samples samples, String system, double... values) {
		for (double value : values) {
			samples.add(system, Measure.KILL, value);
		}
	}

}
