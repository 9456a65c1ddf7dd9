package io.macula.gossip.broadcast.send;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.macula.gossip.CallException;
import io.macula.gossip.CallException.Reason;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.wire.Batch;
import io.macula.gossip.broadcast.wire.Confirmation;
import io.macula.gossip.broadcast.wire.PackedBatch;
import io.macula.gossip.broadcast.wire.PackedItem;
import io.macula.gossip.broadcast.wire.ReceiverKind;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the items for one node, sends them in batches as its {@link SendWindow} allows,
 * and records their outcomes. Thread-safe.
 */
final class Outbox {

	/**
	 * The first delay before a loss is reported again.
	 */
	static final long MIN_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	/**
	 * The delay doubles up to this, because an overload can last.
	 */
	static final long MAX_RETRY_NANOS = 16 * MIN_RETRY_NANOS;

	private final NodeName node;

	private final BatchSender sender;

	private final ChannelTimer timer;

	private final LongSupplier clock;

	private final SendWindow window;

	private final long stream;

	private final Deque<Waiting> queue = new ArrayDeque<>();

	private final Deque<Sent> unconfirmed = new ArrayDeque<>();

	private ReceiverKind kind = ReceiverKind.UNKNOWN;

	private int queuedBytes;

	/**
	 * The number of the last item, including those that were dropped.
	 */
	private long last;

	/**
	 * The highest number that the node has confirmed.
	 */
	private long confirmed;

	/**
	 * The highest number for which a confirmation has been requested or received.
	 */
	private long covered;

	/**
	 * Whether somebody waits for the outcome of an item that no call covers yet.
	 */
	private boolean awaited;

	/**
	 * Whether a thread is sending. Only one does, which keeps the batches in order.
	 */
	private boolean sending;

	/**
	 * Whether the timer or a response will send the queued items, so that a further item
	 * needs no call of {@link #send()}.
	 */
	private volatile boolean collecting;

	/**
	 * When the timer next calls {@link #send()}, if it will.
	 */
	private @Nullable Long wakeUpAt;

	/**
	 * Whether the last call on this link has failed.
	 */
	private boolean failing;

	/**
	 * When the last item was published before the node connected.
	 */
	private long earlierAt;

	/**
	 * Whether the next call must report {@link #earlierAt}.
	 */
	private boolean earlierDue;

	private boolean retryScheduled;

	private long retryDelay = MIN_RETRY_NANOS;

	Outbox(NodeName node, long stream, BatchSender sender, ChannelTimer timer, LongSupplier clock) {
		this.stream = stream;
		this.node = node;
		this.sender = sender;
		this.timer = timer;
		this.clock = clock;
		this.window = new SendWindow(sender::clusterSize, clock.getAsLong());
	}

	/**
	 * Queue an item.
	 * @return {@code false} if the queue is full, in which case the item counts as missed
	 */
	synchronized boolean offer(PackedItem item, Receipt receipt) {
		this.last++;
		if (this.queuedBytes + item.size() > Channel.MAX_QUEUE_BYTES) {
			return false;
		}
		this.queuedBytes += item.size();
		this.queue.add(new Waiting(this.last, item, receipt));
		if (this.collecting && this.queuedBytes >= SendWindow.BATCH_BYTES) {
			this.collecting = false;
		}
		return true;
	}

	/**
	 * Return whether {@link #send()} must follow an offer.
	 */
	boolean needsSend() {
		return !this.collecting;
	}

	/**
	 * The node has connected, and missed some items while it was not.
	 */
	synchronized void connected(long missed) {
		this.last += missed;
		this.failing = false;
		this.kind = ReceiverKind.UNKNOWN;
	}

	/**
	 * Tell the node when the last item was published before it connected. Only the node
	 * knows whether it was running by then.
	 */
	synchronized void reportEarlier(long publishedAt) {
		this.earlierAt = publishedAt;
		this.earlierDue = true;
	}

	/**
	 * Send the last item's number again even if the node has confirmed it, because it may
	 * have restarted since.
	 */
	synchronized void repeatPosition() {
		this.covered = Math.max(0, Math.min(this.covered, this.last - 1));
	}

	synchronized boolean isFailing() {
		return this.failing;
	}

	static long newStream() {
		return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
	}

	/**
	 * Have the items so far confirmed as soon as possible.
	 */
	void confirmSoon() {
		synchronized (this) {
			if (this.queue.isEmpty() && this.unconfirmed.isEmpty()) {
				return;
			}
			this.awaited = this.covered < this.last;
		}
		send();
	}

	/**
	 * Send the batches that are due, and schedule the rest. An empty one reports a gap at
	 * the end, or asks for a confirmation.
	 */
	void send() {
		Transmission next;
		synchronized (this) {
			next = this.sending ? null : next();
		}
		if (next == null) {
			return;
		}
		List<Runnable> outcomes = new ArrayList<>(1);
		try {
			while (next != null) {
				transmit(next, outcomes);
				next = next();
			}
		}
		finally {
			if (next != null) {
				synchronized (this) {
					this.sending = false;
				}
			}
			// A call may have ended already, and its outcome sends again
			outcomes.forEach(Runnable::run);
		}
	}

	private void transmit(Transmission transmission, List<Runnable> outcomes) {
		PackedBatch batch = transmission.batch();
		if (transmission.confirms() == 0) {
			this.sender.send(this.node, batch);
			return;
		}
		CompletableFuture<@Nullable Term> call = this.sender.call(this.node, transmission.kind(), batch,
				transmission.confirms());
		outcomes.add(() -> call.whenComplete((response, failure) -> {
			if (failure == null) {
				confirmed(batch.last(), Confirmation.read(response, batch));
			}
			else {
				failed(batch, failure);
			}
		}));
	}

	/**
	 * Take the next batch that is due. The caller is the sending thread until this
	 * returns {@code null}.
	 */
	private synchronized @Nullable Transmission next() {
		this.sending = false;
		this.collecting = false;
		long now = this.clock.getAsLong();
		boolean streaming = this.kind == ReceiverKind.STREAMING;
		long untilCall = (this.covered < this.last || !this.queue.isEmpty() || this.earlierDue)
				? this.window.untilCall(this.queuedBytes, this.awaited || !streaming, now) : SendWindow.NEVER;
		long delay = Math.min(untilCall, streaming ? this.window.untilSend(this.queuedBytes, now) : SendWindow.NEVER);
		// Without a timer, what would be due later is due now
		if (delay == SendWindow.NEVER || (delay > 0 && wakeUpAfter(delay, now))) {
			this.collecting = !this.queue.isEmpty();
			return null;
		}
		boolean call = untilCall <= Math.max(0, delay);
		int bytesBefore = this.queuedBytes;
		PackedBatch batch = takeBatch(call ? takeEarlierAge(now) : Batch.NONE);
		this.window.sent(bytesBefore - this.queuedBytes, call, now);
		if (call) {
			this.covered = batch.last();
			this.awaited &= this.covered < this.last;
		}
		Transmission transmission = new Transmission(batch, this.kind, call ? this.window.unconfirmed() : 0);
		this.sending = true;
		return transmission;
	}

	/**
	 * Make sure that {@link #send()} is called within a time.
	 * @return {@code false} if the timer has been shut down
	 */
	private boolean wakeUpAfter(long delay, long now) {
		if (this.wakeUpAt != null && this.wakeUpAt - now <= delay) {
			return true;
		}
		if (!this.timer.schedule(this::wakeUp, delay)) {
			return false;
		}
		this.wakeUpAt = now + delay;
		return true;
	}

	private void wakeUp() {
		synchronized (this) {
			// A wake-up that an earlier one has replaced must not cause a duplicate
			if (this.wakeUpAt != null && this.clock.getAsLong() - this.wakeUpAt >= 0) {
				this.wakeUpAt = null;
			}
		}
		send();
	}

	private long takeEarlierAge(long now) {
		long age = this.earlierDue ? TimeUnit.NANOSECONDS.toMillis(Math.max(0, now - this.earlierAt)) : Batch.NONE;
		this.earlierDue = false;
		return age;
	}

	private PackedBatch takeBatch(long earlierAge) {
		long first = firstUnsent();
		List<BinaryTerm> items = new ArrayList<>();
		int size = 0;
		while (this.kind != ReceiverKind.UNKNOWN && !this.queue.isEmpty() && firstUnsent() == first + items.size()
				&& (size == 0 || size + this.queue.element().item().size() <= SendWindow.BATCH_BYTES)) {
			Waiting next = this.queue.remove();
			size += next.item().size();
			items.add(next.item().binary());
			this.unconfirmed.add(new Sent(next.sequence(), next.receipt()));
		}
		this.queuedBytes -= size;
		return new PackedBatch(this.stream, this.confirmed, first, firstUnsent() - 1, items, earlierAge);
	}

	private long firstUnsent() {
		return this.queue.isEmpty() ? this.last + 1 : this.queue.element().sequence();
	}

	private void confirmed(long upTo, Confirmation confirmation) {
		List<Sent> ended = new ArrayList<>();
		synchronized (this) {
			this.window.confirmed();
			this.failing = false;
			this.retryDelay = MIN_RETRY_NANOS;
			this.confirmed = upTo;
			this.kind = confirmation.kind();
			while (!this.unconfirmed.isEmpty() && this.unconfirmed.element().sequence() <= upTo) {
				ended.add(this.unconfirmed.remove());
			}
			notifyAll();
		}
		send();
		ended.forEach((item) -> item.receipt().record(this.node, confirmation.received().contains(item.sequence())));
	}

	private void failed(PackedBatch batch, Throwable failure) {
		List<Receipt> ended = new ArrayList<>();
		synchronized (this) {
			this.window.failed();
			this.collecting = false;
			this.failing = true;
			this.earlierDue |= batch.earlierAge() != Batch.NONE;
			this.covered = this.confirmed;
			this.kind = ReceiverKind.UNKNOWN;
			this.unconfirmed.forEach((item) -> ended.add(item.receipt()));
			this.unconfirmed.clear();
			this.queue.forEach((item) -> ended.add(item.receipt()));
			this.queue.clear();
			this.queuedBytes = 0;
			notifyAll();
		}
		Reason reason = reasonOf(failure);
		if (reason == Reason.TIMED_OUT) {
			send();
		}
		else if (this.sender.canReport(this.node, batch, reason)) {
			// The failure would repeat at once
			retryLater();
		}
		ended.forEach((receipt) -> receipt.record(this.node, false));
	}

	/**
	 * An application's own messenger may wrap the exception.
	 */
	private static @Nullable Reason reasonOf(@Nullable Throwable failure) {
		if (failure instanceof CallException call) {
			return call.getReason();
		}
		return (failure != null) ? reasonOf(failure.getCause()) : null;
	}

	/**
	 * Report the gap without waiting for another item. The lost items are not sent again.
	 */
	private synchronized void retryLater() {
		if (!this.retryScheduled) {
			this.timer.scheduleRetry(this::retry, this.retryDelay);
			this.retryScheduled = true;
			this.retryDelay = Math.min(2 * this.retryDelay, MAX_RETRY_NANOS);
		}
	}

	private void retry() {
		synchronized (this) {
			this.retryScheduled = false;
		}
		send();
	}

	NodeName node() {
		return this.node;
	}

	/**
	 * Wait until every item has an outcome, but not for the report of a failure.
	 * @return whether that happened in time
	 */
	synchronized boolean awaitEmpty(long deadline) throws InterruptedException {
		while (!isEmpty() && deadline - System.nanoTime() > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
		return isEmpty();
	}

	private boolean isEmpty() {
		return (this.failing || !this.window.isCalling()) && this.unconfirmed.isEmpty() && this.queue.isEmpty();
	}

	private record Waiting(long sequence, PackedItem item, Receipt receipt) {
	}

	private record Sent(long sequence, Receipt receipt) {
	}

	/**
	 * A batch that is about to be sent.
	 *
	 * @param batch the batch
	 * @param kind the format that the node takes
	 * @param confirms how many batches its response confirms; 0 for a plain message
	 */
	private record Transmission(PackedBatch batch, ReceiverKind kind, int confirms) {
	}

}
