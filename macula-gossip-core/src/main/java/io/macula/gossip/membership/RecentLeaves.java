package io.macula.gossip.membership;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The recently honoured leave messages. They are remembered to reject replays, and to
 * keep a delayed announcement from bringing a node back after it has left.
 */
final class RecentLeaves {

	private static final long WINDOW_MILLIS = 30_000;

	/**
	 * Two windows: a leave message may arrive one window before its timestamp, and stays
	 * valid for one window after it.
	 */
	private static final long KEEP_NANOS = Duration.ofMillis(2 * WINDOW_MILLIS).toNanos();

	/**
	 * In arrival order; the oldest are dropped when the capacity is exceeded.
	 */
	private final Map<NodeName, LeaveHistory> latest = new LinkedHashMap<>();

	private final int capacity;

	private final long ignoreNanos;

	/**
	 * Create an empty history.
	 * @param capacity the maximum number of nodes to remember
	 * @param ignoreNanos how long after a leave message the node's announcements are
	 * treated as sent before it
	 */
	RecentLeaves(int capacity, long ignoreNanos) {
		this.capacity = capacity;
		this.ignoreNanos = ignoreNanos;
	}

	/**
	 * Return whether the node left so recently that its announcements are outdated.
	 */
	boolean hasJustLeft(NodeName node, long now) {
		LeaveHistory last = this.latest.get(node);
		return last != null && now - last.receivedAt < this.ignoreNanos;
	}

	/**
	 * Decide whether to honour a leave message, and remember it if so.
	 */
	Admission admit(NodeName node, long sentMillis, long wallMillis, long now) {
		if (sentMillis < wallMillis - WINDOW_MILLIS || sentMillis > wallMillis + WINDOW_MILLIS) {
			return Admission.STALE;
		}
		LeaveHistory last = this.latest.get(node);
		if (last != null && last.isDuplicate(sentMillis)) {
			return Admission.DUPLICATE;
		}
		if (last != null && sentMillis <= last.newestMillis) {
			return Admission.STALE;
		}
		this.latest.remove(node);
		this.latest.put(node, new LeaveHistory(last, sentMillis, wallMillis, now));
		if (this.latest.size() > this.capacity) {
			this.latest.remove(this.latest.keySet().iterator().next());
		}
		return Admission.NEW;
	}

	void prune(long now) {
		this.latest.values().removeIf((history) -> now - history.receivedAt > KEEP_NANOS);
	}

	/**
	 * The decision on a leave message.
	 */
	enum Admission {

		/**
		 * To be honoured.
		 */
		NEW,

		/**
		 * A duplicate of an earlier message. Networks and senders with several interfaces
		 * produce duplicates.
		 */
		DUPLICATE,

		/**
		 * Not to be honoured.
		 */
		STALE

	}

	/**
	 * The record of one node's leave messages.
	 */
	private static final class LeaveHistory {

		private static final int REMEMBERED = 8;

		/**
		 * Messages up to this timestamp are refused. It is never ahead of the local
		 * clock, so that a forged message dated in the future cannot make the node's
		 * genuine one stale.
		 */
		private final long newestMillis;

		private final long receivedAt;

		/**
		 * The timestamps of the latest messages, to recognize duplicates of those that
		 * were ahead of the local clock.
		 */
		private final long[] sent = new long[REMEMBERED];

		LeaveHistory(@Nullable LeaveHistory before, long sentMillis, long wallMillis, long now) {
			this.newestMillis = Math.min(sentMillis, wallMillis);
			this.receivedAt = now;
			this.sent[0] = sentMillis;
			if (before != null) {
				System.arraycopy(before.sent, 0, this.sent, 1, REMEMBERED - 1);
			}
		}

		boolean isDuplicate(long sentMillis) {
			return Arrays.stream(this.sent).anyMatch((one) -> one == sentMillis);
		}

	}

}
