package io.macula.gossip.support.logging;

import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SanitizedExceptionTests {

	@Test
	void cleanExceptionShouldBeLoggedAsItIsHoweverManyCausesItHas() {
		Throwable failure = withCauses("clean", 10_000);
		assertThat(LogText.sanitizeMessages(failure) == failure).isTrue();
	}

	@Test
	void copyShouldKeepTypesAndFramesButNoControlCharacter() {
		Throwable failure = withCauses("a\nb", 1);
		failure.addSuppressed(new IOException("\u001b[31m"));
		Throwable copy = LogText.sanitizeMessages(failure);
		assertThat(copy).hasMessage("java.lang.IllegalStateException: outer")
			.hasRootCauseMessage("java.lang.IllegalArgumentException: a?b");
		assertThat(copy.getSuppressed()[0]).hasMessage("java.io.IOException: ?[31m");
		assertThat(copy.getStackTrace()).isEqualTo(failure.getStackTrace());
	}

	@Test
	void copyOfALongChainShouldBeCut() {
		assertThat(Stream.iterate(LogText.sanitizeMessages(withCauses("a\nb", 10_000)), Objects::nonNull,
				Throwable::getCause))
			.hasSize(100);
	}

	private static Throwable withCauses(String message, int count) {
		Throwable failure = new IllegalArgumentException(message);
		for (int i = 0; i < count; i++) {
			failure = new IllegalStateException("outer", failure);
		}
		return failure;
	}

}
