package io.macula.gossip.service.diagnostics;

import java.time.Duration;

import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;

import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link RateLimitedLog}.
 */
class RateLimitedLogTests {

	private final Log logger = mock();

	private long now = 1;

	private final RateLimitedLog log = new RateLimitedLog(this.logger, () -> this.now);

	@Test
	void whenWarningRepeatsShouldLogItEveryThirtySecondsWithTheSuppressedCount() {
		for (int i = 0; i < 100; i++) {
			this.log.warn(RateLimitedLog.Kind.FORGED, () -> "forged");
		}
		this.now += Duration.ofSeconds(30).toNanos();
		this.log.warn(RateLimitedLog.Kind.FORGED, () -> "forged");
		InOrder order = inOrder(this.logger);
		order.verify(this.logger).warn("forged");
		order.verify(this.logger).warn("forged (99 similar messages were suppressed)");
		then(this.logger).shouldHaveNoMoreInteractions();
	}

	@Test
	void flushShouldLogEachDeferredMessageExactlyOnce() {
		this.log.defer(RateLimitedLog.Kind.FORGED, () -> "forged");
		IllegalStateException failure = new IllegalStateException();
		this.log.defer("failed", failure);
		then(this.logger).shouldHaveNoInteractions();
		this.log.flush();
		this.log.flush();
		then(this.logger).should().warn("forged");
		then(this.logger).should().error("failed", failure);
		then(this.logger).shouldHaveNoMoreInteractions();
	}

	@Test
	void whenRepeatedWarningsStopShouldLogTheNumberOfSuppressedWarningsOnce() {
		for (int i = 0; i < 100; i++) {
			this.log.defer(RateLimitedLog.Kind.FORGED, () -> "forged");
		}
		this.log.flush();
		this.now += Duration.ofSeconds(29).toNanos();
		this.log.flush();
		this.now += Duration.ofSeconds(1).toNanos();
		this.log.flush();
		this.now += Duration.ofSeconds(60).toNanos();
		this.log.flush();
		InOrder order = inOrder(this.logger);
		order.verify(this.logger).warn("forged");
		order.verify(this.logger).warn("99 similar messages were suppressed: forged");
		then(this.logger).shouldHaveNoMoreInteractions();
	}

	@Test
	void warningsOfDifferentKindsShouldBeLoggedAtLeastOneSecondApart() {
		this.log.warn(RateLimitedLog.Kind.FORGED, () -> "forged");
		this.log.warn(RateLimitedLog.Kind.FULL, () -> "full");
		this.now += Duration.ofSeconds(1).toNanos();
		this.log.warn(RateLimitedLog.Kind.FULL, () -> "full");
		InOrder order = inOrder(this.logger);
		order.verify(this.logger).warn("forged");
		order.verify(this.logger).warn("full (1 similar messages were suppressed)");
		then(this.logger).shouldHaveNoMoreInteractions();
	}

}
