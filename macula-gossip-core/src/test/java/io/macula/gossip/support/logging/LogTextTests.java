package io.macula.gossip.support.logging;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogText}.
 */
class LogTextTests {

	@Test
	void exceptionShouldBeDescribedByItsTypeOnlyIfItHasNoMessage() {
		assertThat(LogText.messageOf(new IOException("Broken pipe"))).isEqualTo("Broken pipe");
		assertThat(LogText.messageOf(new IOException(""))).isEqualTo("IOException");
		assertThat(LogText.messageOf(new ClosedChannelException())).isEqualTo("ClosedChannelException");
	}

}
