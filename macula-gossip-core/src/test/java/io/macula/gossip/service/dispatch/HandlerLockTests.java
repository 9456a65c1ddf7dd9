package io.macula.gossip.service.dispatch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HandlerLock}.
 */
class HandlerLockTests {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private final AtomicInteger stuck = new AtomicInteger();

	@Test
	void onlyTheFirstCallerShouldWaitWhenTheLockHolderIsStuck() {
		HandlerLock lock = new HandlerLock(SECOND / 10);
		ReentrantLock held = lock.acquire(this.stuck::incrementAndGet);
		for (int i = 0; i < 10; i++) {
			CompletableFuture.runAsync(() -> lock.release(lock.acquire(this.stuck::incrementAndGet))).join();
		}
		assertThat(this.stuck).hasValue(1);
		lock.release(held);
	}

	@Test
	void waitingThreadShouldNotTimeOutWhileTheLockHolderMakesProgress() throws Exception {
		HandlerLock lock = new HandlerLock(SECOND);
		ReentrantLock held = lock.acquire(this.stuck::incrementAndGet);
		CompletableFuture<ReentrantLock> next = CompletableFuture
			.supplyAsync(() -> lock.acquire(this.stuck::incrementAndGet));
		long begin = System.nanoTime();
		Awaitility.await("the lock holder handles messages for 1.5 s, which exceeds the lock's 1 s timeout")
			.until(() -> {
				lock.handled();
				return System.nanoTime() - begin > 3 * SECOND / 2;
			});
		assertThat(next).isNotDone();
		lock.release(held);
		assertThat(next.join()).isSameAs(held);
		assertThat(this.stuck).hasValue(0);
	}

	@Test
	void whenInterruptedShouldStillAcquireTheLockAndKeepTheInterruptFlag() {
		HandlerLock lock = new HandlerLock(SECOND);
		Thread.currentThread().interrupt();
		lock.release(lock.acquire(this.stuck::incrementAndGet));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.stuck).hasValue(0);
	}

}
