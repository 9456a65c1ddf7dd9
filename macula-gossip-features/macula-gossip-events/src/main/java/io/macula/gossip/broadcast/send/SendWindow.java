package io.macula.gossip.broadcast.send;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Decides when an {@link Outbox} sends a batch, and when it asks for a confirmation. A
 * call costs both nodes far more than a plain message, so one call confirms all batches
 * before it. The unconfirmed batches are limited, so that a burst cannot overflow the
 * receiver's mailbox. Times are monotonic nanoseconds. Not thread-safe.
 */
final class SendWindow {

	/**
	 * Fits the smallest {@code max-message-size}.
	 */
	static final int BATCH_BYTES = 60 * 1024;

	static final long NEVER = Long.MAX_VALUE;

	/**
	 * The time after a batch in which further items are collected, unless they fill one.
	 */
	static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/**
	 * The time between calls while nobody waits for a confirmation.
	 */
	static final long CALL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final int MAX_BATCHES = 16;

	/**
	 * How many unconfirmed batches all senders may have at one node: half of its mailbox.
	 */
	private static final int SHARED_BATCHES = 500;

	private final IntSupplier nodes;

	private int limit = 1;

	/**
	 * The unconfirmed batches. A large item counts as several.
	 */
	private int unconfirmed;

	/**
	 * How many of them the pending call confirms; 0 if no call is pending.
	 */
	private int called;

	private long sentAt;

	private long calledAt;

	SendWindow(IntSupplier nodes, long now) {
		this.nodes = nodes;
		this.sentAt = now - LINGER_NANOS;
		this.calledAt = now - CALL_INTERVAL_NANOS;
	}

	/**
	 * Return how many batches may be unconfirmed at each node of a cluster.
	 */
	static int limit(int nodes) {
		return Math.max(1, Math.min(MAX_BATCHES, SHARED_BATCHES / Math.max(1, nodes)));
	}

	/**
	 * Return the time until a call is due, which is {@link #NEVER} while one is pending.
	 * @param queuedBytes the size of the unsent items
	 * @param urgent whether to call as soon as possible
	 * @param now the current time
	 */
	long untilCall(int queuedBytes, boolean urgent, long now) {
		if (isCalling()) {
			return NEVER;
		}
		boolean filling = queuedBytes > 0 && 2 * (this.unconfirmed + 1) >= this.limit;
		return (urgent || filling) ? 0 : this.calledAt + CALL_INTERVAL_NANOS - now;
	}

	/**
	 * Return the time until a plain message is due, which is {@link #NEVER} if the window
	 * only has room for a call.
	 * @param queuedBytes the size of the unsent items
	 * @param now the current time
	 */
	long untilSend(int queuedBytes, long now) {
		if (queuedBytes == 0 || this.unconfirmed + 1 >= this.limit) {
			return NEVER;
		}
		return (queuedBytes >= BATCH_BYTES) ? 0 : this.sentAt + LINGER_NANOS - now;
	}

	void sent(int bytes, boolean call, long now) {
		this.unconfirmed += Math.max(1, bytes / BATCH_BYTES);
		if (bytes > 0) {
			this.sentAt = now;
		}
		if (call) {
			this.called = this.unconfirmed;
			this.calledAt = now;
			this.limit = limit(this.nodes.getAsInt());
		}
	}

	/**
	 * The pending call has its response.
	 */
	void confirmed() {
		this.unconfirmed -= this.called;
		this.called = 0;
	}

	/**
	 * The pending call has failed, and with it every unconfirmed batch.
	 */
	void failed() {
		this.unconfirmed = 0;
		this.called = 0;
	}

	boolean isCalling() {
		return this.called > 0;
	}

	int unconfirmed() {
		return this.unconfirmed;
	}

}
