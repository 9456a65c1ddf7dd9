package io.macula.gossip.broadcast;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ChannelTimer}.
 */
class ChannelTimerTests {

	private final ChannelTimer timer = new ChannelTimer(Channel.EVENTS);

	@Test
	void whenClosedShouldFinishScheduledTasksAndRefuseNewOnes() {
		CompletableFuture<Thread> task = new CompletableFuture<>();
		this.timer.schedule(() -> task.complete(Thread.currentThread()), SendWindow.CALL_INTERVAL_NANOS);
		this.timer.close();
		await().until(() -> task.isDone() && !task.join().isAlive());
		assertThat(this.timer.schedule(task::join, 0)).isFalse();
	}

}
