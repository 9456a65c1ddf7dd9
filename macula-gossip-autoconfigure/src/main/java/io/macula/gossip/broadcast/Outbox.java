package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * The items that wait for one node. A few calls are in flight at a time, and what is
 * published meanwhile forms the next batch, so a burst cannot overflow the node's
 * mailbox. Thread-safe.
 */
final class Outbox {

	static final int MAX_BYTES = 8 * 1024 * 1024;

	/**
	 * Fits the smallest {@code max-message-size}.
	 */
	private static final int BATCH_BYTES = 60 * 1024;

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private static final int MAX_WINDOW = 4;

	/**
	 * How many batches all senders may have in flight to one node: half of its mailbox.
	 */
	private static final int SHARED_WINDOW = 500;

	private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

	private final NodeName node;

	private final GossipMessenger messenger;

	private final String process;

	private final BatchFormat format;

	private final IntSupplier window;

	private final long stream = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);

	private final Deque<Waiting> queue = new ArrayDeque<>();

	private int bytes;

	private long last;

	private long confirmed;

	/**
	 * The highest number that a confirmed or pending batch covers.
	 */
	private long covered;

	private int inFlight;

	/**
	 * Whether a thread is making calls. Only one does, which keeps the batches in order.
	 */
	private boolean sending;

	/**
	 * Whether the node is a JVM node; {@code null} until it has responded to an empty
	 * batch.
	 */
	private @Nullable Boolean jvm;

	Outbox(NodeName node, GossipMessenger messenger, String process, BatchFormat format, IntSupplier window) {
		this.window = window;
		this.node = node;
		this.messenger = messenger;
		this.process = process;
		this.format = format;
	}

	/**
	 * Return how many calls may be in flight to each node of a cluster.
	 */
	static int window(int nodes) {
		return Math.max(1, Math.min(MAX_WINDOW, SHARED_WINDOW / Math.max(1, nodes)));
	}

	/**
	 * Queue an item.
	 * @return {@code false} if the queue is full, in which case the item counts as missed
	 */
	synchronized boolean offer(Item item, Receipt receipt) {
		this.last++;
		if (this.bytes + item.size() > MAX_BYTES) {
			return false;
		}
		this.bytes += item.size();
		this.queue.add(new Waiting(new Batch.Entry(this.last, item), receipt));
		return true;
	}

	/**
	 * The node has connected, and missed some items while it was not.
	 */
	synchronized void connected(long missed) {
		this.last += missed;
		this.jvm = null;
	}

	/**
	 * Send as many batches as the window allows. An empty one reports a gap at the end.
	 */
	void send() {
		synchronized (this) {
			if (this.sending || !canSend()) {
				return;
			}
			this.sending = true;
		}
		List<Runnable> outcomes = new ArrayList<>(1);
		boolean more = true;
		try {
			while (more) {
				more = sendNext(outcomes);
			}
		}
		finally {
			if (more) {
				synchronized (this) {
					this.sending = false;
				}
			}
			// A call may have ended already, and a publisher's callback may block
			outcomes.forEach(Runnable::run);
		}
	}

	private boolean canSend() {
		return (this.covered < this.last || !this.queue.isEmpty()) && (this.inFlight == 0 || mayPipeline());
	}

	/**
	 * As in Nagle's algorithm, only a full batch follows an unconfirmed one. Small ones
	 * would cost the publisher a call each.
	 */
	private boolean mayPipeline() {
		return this.bytes >= BATCH_BYTES && Boolean.TRUE.equals(this.jvm) && this.inFlight < this.window.getAsInt();
	}

	private boolean sendNext(List<Runnable> outcomes) {
		List<Waiting> sent = new ArrayList<>();
		Batch batch;
		boolean forJvm;
		synchronized (this) {
			this.sending = canSend();
			if (!this.sending) {
				return false;
			}
			forJvm = Boolean.TRUE.equals(this.jvm);
			batch = take(sent);
			this.covered = batch.last();
			this.inFlight++;
		}
		CompletableFuture<@Nullable Term> call = call(batch, forJvm);
		Thread caller = Thread.currentThread();
		outcomes.add(() -> call.whenComplete((response, failure) -> {
			// The caller may be a publisher, which must not wait
			if (failure == null && Thread.currentThread() != caller && isInBurst(batch)) {
				LockSupport.parkNanos(LINGER_NANOS);
			}
			completed(batch, sent, response, failure);
		}));
		return true;
	}

	/**
	 * Return whether items keep arriving, but too few to fill a batch. A fast receiver
	 * would then cause a call for every few items, so the next batch is given time to
	 * grow.
	 */
	private synchronized boolean isInBurst(Batch confirmed) {
		return this.inFlight == 1 && this.bytes < BATCH_BYTES && this.queue.size() + confirmed.entries().size() > 2;
	}

	private CompletableFuture<@Nullable Term> call(Batch batch, boolean forJvm) {
		try {
			return this.messenger.call(this.node, this.process, this.format.write(batch, forJvm), Term.class, TIMEOUT);
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private Batch take(List<Waiting> sent) {
		List<Batch.Entry> entries = new ArrayList<>();
		int size = 0;
		while (this.jvm != null && !this.queue.isEmpty()
				&& (size == 0 || size + this.queue.element().size() <= BATCH_BYTES)) {
			Waiting next = this.queue.remove();
			size += next.size();
			sent.add(next);
			entries.add(next.entry());
		}
		this.bytes -= size;
		return new Batch(this.stream, this.confirmed,
				this.queue.isEmpty() ? this.last : this.queue.element().entry().sequence() - 1, entries);
	}

	private void completed(Batch batch, List<Waiting> sent, @Nullable Term response, @Nullable Throwable failure) {
		long accepted = (failure != null) ? 0 : BatchFormat.accepted(response);
		synchronized (this) {
			this.inFlight--;
			if (failure == null) {
				this.confirmed = Math.max(this.confirmed, batch.last());
				this.jvm = accepted >= 0;
			}
			else {
				this.jvm = null;
				this.covered = this.confirmed;
				sent.addAll(this.queue);
				this.queue.clear();
				this.bytes = 0;
			}
			notifyAll();
		}
		// Other failures would repeat at once; the next item or link reports their gap
		if (failure == null
				|| (failure instanceof CallException call && call.getReason() == CallException.Reason.TIMED_OUT)) {
			send();
		}
		for (int i = 0; i < sent.size(); i++) {
			sent.get(i).receipt().record(this.node, accepted < 0 || i < accepted);
		}
	}

	NodeName node() {
		return this.node;
	}

	/**
	 * Wait until every item has an outcome.
	 * @return whether that happened in time
	 */
	synchronized boolean awaitEmpty(long deadline) throws InterruptedException {
		while ((this.inFlight > 0 || !this.queue.isEmpty()) && deadline - System.nanoTime() > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
		return this.inFlight == 0 && this.queue.isEmpty();
	}

	private record Waiting(Batch.Entry entry, Receipt receipt) {

		int size() {
			return this.entry.item().size();
		}

	}

}
