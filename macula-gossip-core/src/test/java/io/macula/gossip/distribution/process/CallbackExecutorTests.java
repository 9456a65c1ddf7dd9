package io.macula.gossip.distribution.process;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.concurrent.OwnedThreads;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallbackExecutor}, which runs the callback when a remote call gets its
 * response. Until the executor is closed, a callback must never run on the thread that
 * received the response.
 */
@Timeout(30)
class CallbackExecutorTests {

	private final AtomicBoolean exhausted = new AtomicBoolean();

	private final CallbackExecutor threads = new CallbackExecutor(new OwnedThreads((task) -> {
		if (this.exhausted.get()) {
			throw new OutOfMemoryError("unable to create native thread, for the test");
		}
		return new Thread(task);
	}), "answers", 2);

	@Test
	void whenAllThreadsAreBusyShouldRunRejectionHandlerInTheBackground() throws Exception {
		this.threads.start();
		CountDownLatch release = new CountDownLatch(1);
		CountDownLatch held = new CountDownLatch(2);
		for (int i = 0; i < 2; i++) {
			this.threads.run(() -> {
				held.countDown();
				await(release);
			}, () -> {
			});
		}
		held.await();
		assertThat(fallbackThread()).isNotSameAs(Thread.currentThread());
		release.countDown();
		this.threads.close();
	}

	@Test
	void whenThreadCreationFailsShouldRunRejectionHandlerInTheBackground() throws Exception {
		this.threads.start();
		this.exhausted.set(true);
		assertThat(fallbackThread()).isNotSameAs(Thread.currentThread());
		this.threads.close();
	}

	@Test
	void whenThreadCreationFailsShouldRunOwnTaskBesideABlockedCallback() throws Exception {
		this.threads.start();
		this.exhausted.set(true);
		CountDownLatch release = new CountDownLatch(1);
		this.threads.run(() -> await(release), () -> await(release));
		CompletableFuture<Thread> ran = new CompletableFuture<>();
		this.threads.runOwn(() -> ran.complete(Thread.currentThread()));
		assertThat(ran.get(10, TimeUnit.SECONDS)).isNotSameAs(Thread.currentThread());
		release.countDown();
		this.threads.close();
	}

	@Test
	void closedExecutorShouldRunRejectionHandlerOnCallingThread() throws Exception {
		this.threads.close();
		assertThat(fallbackThread()).isSameAs(Thread.currentThread());
	}

	private Thread fallbackThread() throws Exception {
		CompletableFuture<Thread> ran = new CompletableFuture<>();
		this.threads.run(
				() -> ran
					.completeExceptionally(new AssertionError("The task ran although it should have been rejected")),
				() -> ran.complete(Thread.currentThread()));
		return ran.get(10, TimeUnit.SECONDS);
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
