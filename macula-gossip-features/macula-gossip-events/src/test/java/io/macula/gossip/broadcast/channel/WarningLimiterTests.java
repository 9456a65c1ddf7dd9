package io.macula.gossip.broadcast.channel;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WarningLimiter}.
 */
class WarningLimiterTests {

	private static final long SECOND = Duration.ofSeconds(1).toNanos();

	private final WarningLimiter limiter = new WarningLimiter(0);

	@Test
	void whenDistinctWarningsOccurOneSecondApartShouldLogAllOfThem() {
		for (int pod = 0; pod < 5000; pod++) {
			assertThat(this.limiter.line("pod-" + pod, "gone", pod * SECOND)).isEqualTo("gone");
		}
	}

	@Test
	void limiterShouldReportHowManyWarningsItSuppressedDuringABurst() {
		assertThat(IntStream.range(0, 300).mapToObj((pod) -> this.limiter.line("pod-" + pod, "gone", 0)))
			.filteredOn(Objects::nonNull)
			.hasSize(32);
		assertThat(this.limiter.line("pod-299", "gone", SECOND)).contains("gone", "268");
	}

	@Test
	void whenAWarningRepeatsShouldLogItOnceAnHour() {
		assertThat(this.limiter.line("pod", "gone", 0)).isNotNull();
		assertThat(this.limiter.line("pod", "gone", 3599 * SECOND)).isNull();
		assertThat(this.limiter.line("pod", "gone", 3600 * SECOND)).isNotNull();
	}

}
