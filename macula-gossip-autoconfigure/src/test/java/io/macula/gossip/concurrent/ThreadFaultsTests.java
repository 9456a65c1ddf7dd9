package io.macula.gossip.concurrent;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class ThreadFaultsTests {

	private final long begun = System.nanoTime();

	@Test
	void anErrorIsToldWithItsThread() {
		ThreadFaults.survived(new OutOfMemoryError("full"));
		assertThat(ThreadFaults.lately(this.begun)).isEqualTo("Thread '%s' failed: java.lang.OutOfMemoryError: full",
				Thread.currentThread().getName());
		assertThat(ThreadFaults.lately(System.nanoTime())).isNull();
	}

	@Test
	void anExceptionIsOneOnlyWhereNobodyElseCanHaveCausedIt() {
		ThreadFaults.survived(new IllegalStateException("a stranger's"));
		assertThat(ThreadFaults.lately(this.begun)).isNull();
		ThreadFaults.failed(new IOException("Too many open files"));
		assertThat(ThreadFaults.lately(this.begun)).endsWith("java.io.IOException: Too many open files");
	}

	@Test
	void aTaskThatEndsByAnErrorIsOneAndEndsByItAllTheSame() {
		assertThatExceptionOfType(StackOverflowError.class).isThrownBy(() -> ThreadFaults.noting(() -> {
			throw new StackOverflowError("deep");
		}).run());
		assertThat(ThreadFaults.lately(this.begun)).endsWith("java.lang.StackOverflowError: deep");
	}

	@Test
	void whatMustNotBeLeftUndoneIsDoneOnceThereIsMemory() {
		AtomicInteger attempts = new AtomicInteger();
		ThreadFaults.insist(() -> {
			if (attempts.incrementAndGet() < 3) {
				throw new OutOfMemoryError("full");
			}
		});
		assertThat(attempts).hasValue(3);
		assertThat(ThreadFaults.lately(this.begun)).endsWith("java.lang.OutOfMemoryError: full");
		assertThatIllegalStateException().isThrownBy(() -> ThreadFaults.insist(() -> {
			throw new IllegalStateException("it would be so each time");
		}));
	}

}
