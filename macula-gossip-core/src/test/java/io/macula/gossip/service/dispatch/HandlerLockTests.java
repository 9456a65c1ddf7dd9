package io.macula.gossip.service.dispatch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HandlerLockTests {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private final AtomicInteger stuck = new AtomicInteger();

	@Test
	void whenHolderIsStuckShouldWaitForItOnlyOnce() {
		HandlerLock turn = new HandlerLock(SECOND / 10);
		ReentrantLock former = turn.acquire(this.stuck::incrementAndGet);
		for (int i = 0; i < 10; i++) {
			CompletableFuture.runAsync(() -> turn.release(turn.acquire(this.stuck::incrementAndGet))).join();
		}
		assertThat(this.stuck).hasValue(1);
		turn.release(former);
	}

	@Test
	void whenHolderMakesProgressShouldWaitBeyondTheTimeout() throws Exception {
		HandlerLock turn = new HandlerLock(SECOND);
		ReentrantLock former = turn.acquire(this.stuck::incrementAndGet);
		CompletableFuture<ReentrantLock> next = CompletableFuture
			.supplyAsync(() -> turn.acquire(this.stuck::incrementAndGet));
		long begin = System.nanoTime();
		Awaitility.await("time passes").until(() -> {
			turn.handled();
			return System.nanoTime() - begin > 3 * SECOND / 2;
		});
		assertThat(next).isNotDone();
		turn.release(former);
		assertThat(next.join()).isSameAs(former);
		assertThat(this.stuck).hasValue(0);
	}

	@Test
	void whenInterruptedShouldAcquireAndKeepTheInterruptFlag() {
		HandlerLock turn = new HandlerLock(SECOND);
		Thread.currentThread().interrupt();
		turn.release(turn.acquire(this.stuck::incrementAndGet));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.stuck).hasValue(0);
	}

}
