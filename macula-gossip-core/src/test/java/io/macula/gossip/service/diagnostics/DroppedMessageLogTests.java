package io.macula.gossip.service.diagnostics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.NodeName;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;

import static org.mockito.ArgumentMatchers.matches;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link DroppedMessageLog}.
 */
class DroppedMessageLogTests {

	private final Log logger = mock();

	private final AtomicLong now = new AtomicLong();

	private final DroppedMessageLog log = new DroppedMessageLog(new RateLimitedLog(this.logger, this.now::get));

	@Test
	void whenMessagesAreDroppedShouldLogTheFirstDropAndLaterTheTotalCount() {
		InOrder lines = inOrder(this.logger);
		began();
		passSeconds(2);
		this.log.ended("slow", 3);
		lines.verify(this.logger).warn(matches("'slow' from b@h.*: 4 are queued"));
		lines.verify(this.logger).warn(matches("^3 messages .*'slow'$"));
		lines.verifyNoMoreInteractions();
	}

	@Test
	void repeatedBurstsOfDroppedMessagesShouldBeSummarisedInOneLogLine() {
		InOrder lines = inOrder(this.logger);
		for (int i = 0; i < 10; i++) {
			passSeconds(2);
			began();
			passSeconds(1);
			this.log.ended("slow", 3);
		}
		passSeconds(4);
		this.log.ended("slow", 1);
		lines.verify(this.logger).warn(matches("'slow' from b@h.*: 4 are queued"));
		lines.verify(this.logger).warn(matches("^3 messages .*'slow'$"));
		lines.verify(this.logger).warn(matches("^28 messages .*'slow'.*9 similar"));
		lines.verifyNoMoreInteractions();
	}

	private void began() {
		this.log.began("slow", 4, NodeName.of("b@h"));
	}

	private void passSeconds(long seconds) {
		this.now.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
	}

}
