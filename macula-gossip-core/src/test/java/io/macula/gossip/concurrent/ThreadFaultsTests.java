package io.macula.gossip.concurrent;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ThreadFaults}.
 */
class ThreadFaultsTests {

	private final long begun = System.nanoTime();

	@Test
	void shouldRecordErrorWithThreadName() {
		ThreadFaults.recordIfError(new OutOfMemoryError("full"));
		assertThat(ThreadFaults.recentFailure(this.begun))
			.isEqualTo("Thread '%s' failed: java.lang.OutOfMemoryError: full", Thread.currentThread().getName());
		assertThat(ThreadFaults.recentFailure(System.nanoTime())).isNull();
	}

	@Test
	void ordinaryExceptionShouldBeRecordedOnlyWhenExplicitlyReportedAsAFailure() {
		ThreadFaults.recordIfError(new IllegalStateException("a stranger's"));
		assertThat(ThreadFaults.recentFailure(this.begun)).isNull();
		ThreadFaults.recordFailure(new IOException("Too many open files"));
		assertThat(ThreadFaults.recentFailure(this.begun)).endsWith("java.io.IOException: Too many open files");
	}

	@Test
	void whenTaskThrowsErrorShouldRecordAndRethrowIt() {
		assertThatExceptionOfType(StackOverflowError.class).isThrownBy(() -> ThreadFaults.recordingErrors(() -> {
			throw new StackOverflowError("deep");
		}).run());
		assertThat(ThreadFaults.recentFailure(this.begun)).endsWith("java.lang.StackOverflowError: deep");
	}

}
