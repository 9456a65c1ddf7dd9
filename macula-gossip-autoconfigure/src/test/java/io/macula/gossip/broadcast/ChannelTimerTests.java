package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ChannelTimer}.
 */
class ChannelTimerTests {

	private final ChannelTimer timer = new ChannelTimer(Channel.EVENTS);

	@Test
	void closedTimerShouldFinishScheduledTasksAndRefuseNewOnes() {
		CompletableFuture<Thread> task = new CompletableFuture<>();
		this.timer.schedule(() -> task.complete(Thread.currentThread()), SendWindow.CALL_INTERVAL_NANOS);
		this.timer.close();
		await().until(() -> task.isDone() && !task.join().isAlive());
		assertThat(this.timer.schedule(task::join, 0)).isFalse();
	}

	@Test
	void closedTimerShouldDropItsRetries() {
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		CompletableFuture<Void> retried = new CompletableFuture<>();
		this.timer.schedule(() -> thread.complete(Thread.currentThread()), 0);
		this.timer.scheduleRetry(() -> retried.complete(null), TimeUnit.HOURS.toNanos(1));
		this.timer.close();
		this.timer.scheduleRetry(() -> retried.complete(null), 0);
		await().until(() -> thread.isDone() && !thread.join().isAlive());
		assertThat(retried).isNotDone();
	}

	@Test
	void taskShouldRunWhenAnotherCallIsFailingToStartTheThread() {
		CompletableFuture<Void> starting = new CompletableFuture<>();
		CompletableFuture<Void> mayFail = new CompletableFuture<>();
		ChannelTimer timer = new ChannelTimer(Channel.EVENTS, new OwnedThreads((task) -> {
			if (starting.complete(null)) {
				mayFail.join();
				throw new OutOfMemoryError("unable to create native thread, for the test");
			}
			return new Thread(task);
		}));
		CompletableFuture<Boolean> first = CompletableFuture.supplyAsync(() -> timer.schedule(() -> {
		}, 0), (call) -> new Thread(call).start());
		await().until(starting::isDone);
		CompletableFuture<Void> ran = new CompletableFuture<>();
		Thread second = new Thread(() -> timer.schedule(() -> ran.complete(null), 0));
		second.start();
		await("the second call has returned or is waiting").until(() -> second.getState() != Thread.State.RUNNABLE);
		mayFail.complete(null);
		assertThat(first).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(false);
		assertThat(ran).as("the task of the second call").succeedsWithin(Duration.ofSeconds(10));
		timer.close();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenATaskFailsShouldLogItWithoutAffectingHealth(CapturedOutput output) {
		long since = System.nanoTime();
		this.timer.schedule(() -> {
			throw new AssertionError("broken task");
		}, 0);
		await().until(() -> output.getAll().contains("broken task"));
		this.timer.close();
		assertThat(ThreadFaults.recentFailure(since)).isNull();
	}

}
