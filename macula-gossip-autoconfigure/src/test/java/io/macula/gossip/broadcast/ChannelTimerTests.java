package io.macula.gossip.broadcast;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.etf.Term;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ChannelTimer}.
 */
class ChannelTimerTests {

	private final ChannelTimer timer = new ChannelTimer(Channel.EVENTS);

	private final AtomicLong clock = new AtomicLong();

	private final CompletableFuture<Void> testEnd = new CompletableFuture<>();

	@AfterEach
	void close() {
		this.testEnd.complete(null);
		this.timer.close();
	}

	@Test
	void whenACallbackOfADelayedItemBlocksShouldStillSendLaterItems() {
		Outbox outbox = new Outbox(SimulatedChannel.NODE, respondingAtOnce(), this.timer, this.clock::get);
		publish(outbox);
		outbox.confirmSoon();
		CompletableFuture<Void> blocked = new CompletableFuture<>();
		whileTheTimerWaits(() -> publish(outbox).thenRun(() -> {
			blocked.complete(null);
			this.testEnd.join();
		}));
		await().until(blocked::isDone);
		CompletableFuture<Receipt> later = new CompletableFuture<>();
		whileTheTimerWaits(() -> publish(outbox).thenAccept(later::complete));
		await().until(later::isDone);
		assertThat(later.join().delivered()).containsExactly(SimulatedChannel.NODE);
	}

	@Test
	void whenClosedShouldFinishScheduledTasksAndRefuseNewOnes() {
		CompletableFuture<Thread> callback = new CompletableFuture<>();
		this.timer.schedule(() -> this.timer.runCallback(() -> callback.complete(Thread.currentThread())),
				SendWindow.CALL_INTERVAL_NANOS);
		this.timer.close();
		await().until(() -> callback.isDone() && !callback.join().isAlive());
		assertThat(this.timer.schedule(callback::join, 0)).isFalse();
	}

	/**
	 * Run an action, and let the timer continue only once the next call is due.
	 */
	private void whileTheTimerWaits(Runnable action) {
		CompletableFuture<Void> due = new CompletableFuture<>();
		this.timer.schedule(due::join, 0);
		action.run();
		this.clock.addAndGet(SendWindow.CALL_INTERVAL_NANOS);
		due.complete(null);
	}

	private static BatchSender respondingAtOnce() {
		GossipMessageHandler receiver = new SimulatedChannel(2).handler;
		BatchSender sender = mock(BatchSender.class);
		willAnswer((send) -> deliver(send.getArgument(1), ReceiverKind.STREAMING, false, receiver)).given(sender)
			.send(any(), any());
		given(sender.call(any(), any(), any(), anyInt())).willAnswer((call) -> CompletableFuture
			.completedFuture(deliver(call.getArgument(2), call.getArgument(1), true, receiver)));
		return sender;
	}

	private static Object deliver(PackedBatch batch, ReceiverKind kind, boolean call, GossipMessageHandler receiver)
			throws Exception {
		Term body = new BatchFormat(null).write(batch, kind);
		return receiver.handle(new GossipMessage(SimulatedChannel.NODE, call, (type) -> body));
	}

	private static CompletableFuture<Receipt> publish(Outbox outbox) {
		Receipt receipt = new Receipt(new Statistics());
		receipt.expect();
		outbox.offer(PackedItem.of(new Item("event", new byte[1])), receipt);
		outbox.send();
		return receipt.seal();
	}

}
