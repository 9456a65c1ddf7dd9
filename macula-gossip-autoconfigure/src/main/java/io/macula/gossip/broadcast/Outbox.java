package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * The items that wait for one node. One call is in flight at a time, and what is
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

	private final NodeName node;

	private final GossipMessenger messenger;

	private final String process;

	private final BatchFormat format;

	private final long stream = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);

	private final Deque<Waiting> queue = new ArrayDeque<>();

	private int bytes;

	private long last;

	private long confirmed;

	private boolean inFlight;

	/**
	 * Whether the node is a JVM node; {@code null} until it has responded to an empty
	 * batch.
	 */
	private @Nullable Boolean jvm;

	Outbox(NodeName node, GossipMessenger messenger, String process, BatchFormat format) {
		this.node = node;
		this.messenger = messenger;
		this.process = process;
		this.format = format;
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
	 * Send the next batch unless one is in flight. An empty one reports a gap at the end.
	 */
	void send() {
		List<Waiting> sent = new ArrayList<>();
		Batch batch;
		boolean forJvm;
		synchronized (this) {
			if (this.inFlight || this.confirmed == this.last) {
				return;
			}
			this.inFlight = true;
			forJvm = Boolean.TRUE.equals(this.jvm);
			batch = take(sent);
		}
		try {
			this.messenger.call(this.node, this.process, this.format.write(batch, forJvm), Term.class, TIMEOUT)
				.whenComplete((response, failure) -> completed(batch, sent, response, failure));
		}
		catch (RuntimeException ex) {
			completed(batch, sent, null, ex);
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
			this.inFlight = false;
			if (failure == null) {
				this.confirmed = batch.last();
				this.jvm = accepted >= 0;
			}
			else {
				this.jvm = null;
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
		while ((this.inFlight || !this.queue.isEmpty()) && deadline - System.nanoTime() > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
		return !this.inFlight && this.queue.isEmpty();
	}

	private record Waiting(Batch.Entry entry, Receipt receipt) {

		int size() {
			return this.entry.item().size();
		}

	}

}
