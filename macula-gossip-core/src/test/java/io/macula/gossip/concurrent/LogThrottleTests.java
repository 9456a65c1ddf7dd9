package io.macula.gossip.concurrent;

import java.time.Duration;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogThrottle}.
 */
class LogThrottleTests {

	@ParameterizedTest
	@ValueSource(longs = { 0, -5, Long.MAX_VALUE - 5 })
	void afterTheInitialBurstShouldAllowOneLogMessagePerInterval(long start) {
		LogThrottle throttle = new LogThrottle(2, Duration.ofNanos(10), start);
		assertThat(throttle.acquire(start)).isEmpty();
		assertThat(throttle.allows(start)).isTrue();
		throttle.acquire(start);
		assertThat(throttle.allows(start + 9)).isFalse();
		throttle.suppress();
		throttle.suppress();
		assertThat(throttle.allows(start + 10)).isTrue();
		assertThat(throttle.acquire(start + 10)).contains("2 similar");
		assertThat(throttle.suppressed()).isZero();
		assertThat(throttle.allows(start + 19)).isFalse();
	}

}
