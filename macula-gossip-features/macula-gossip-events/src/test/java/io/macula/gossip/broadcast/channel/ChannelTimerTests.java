package io.macula.gossip.broadcast.channel;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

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
		this.timer.schedule(() -> task.complete(Thread.currentThread()), TimeUnit.MILLISECONDS.toNanos(10));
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
