package io.macula.gossip.membership;

/**
 * Tracks whether this process has been receiving for long enough to declare silent nodes
 * down. If the process was paused or its receiver stalled, the silence may be its own
 * fault.
 */
final class LocalHealth {

	private static final int PAUSE_INTERVALS = 2;

	private static final int LATE_FRACTION = 5;

	private final long interval;

	private final boolean announcementsOnly;

	private long lastTick;

	/**
	 * Whether a late tick was treated as a pause and failure detection has not resumed
	 * since. Further late ticks are ignored until it does; otherwise a scheduler that is
	 * always late would disable failure detection for good.
	 */
	private boolean lateTickExcused;

	/**
	 * When the receiver last read its pending datagrams.
	 */
	private long polledAt;

	private long detectFrom;

	private long overloadedAt;

	/**
	 * Create a tracker.
	 * @param interval time between two announcements
	 * @param announcementsOnly whether announcements are the only sign of life; otherwise
	 * probes are answered over links
	 * @param now the current time
	 */
	LocalHealth(long interval, boolean announcementsOnly, long now) {
		this.interval = interval;
		this.announcementsOnly = announcementsOnly;
		this.lastTick = now;
		this.polledAt = now;
		this.detectFrom = now;
		this.overloadedAt = now;
	}

	/**
	 * Record that the receiver read its pending datagrams, or found none.
	 */
	void receiverPolled(long now) {
		suspendIfPaused(now);
		suspendIfReceiverStalled(now);
		this.polledAt = now;
	}

	/**
	 * Record that the receiver read datagrams, but more slowly than they arrived.
	 */
	void overloaded(long now) {
		receiverPolled(now);
		this.overloadedAt = now;
	}

	/**
	 * Return when this process was last overloaded, or the start time if it never was.
	 */
	long overloadedAt() {
		return this.overloadedAt;
	}

	/**
	 * Record a tick.
	 * @param due when the tick was scheduled
	 */
	void ticked(long now, long due) {
		suspendIfPaused(now);
		boolean late = now - due > this.interval / LATE_FRACTION;
		if (late && !this.lateTickExcused) {
			// Datagrams that arrived meanwhile are buffered, so only allow time to read
			// them
			this.detectFrom = MonotonicTime.later(this.detectFrom, now + this.interval / 2);
		}
		this.lateTickExcused = late && (!this.lateTickExcused || now - this.detectFrom < 0);
		this.lastTick = now;
		suspendIfReceiverStalled(now);
	}

	/**
	 * Record that this node has started receiving on an interface. Earlier announcements
	 * there are lost, and every node sends another within an interval.
	 */
	void interfaceJoined(long now) {
		this.detectFrom = MonotonicTime.later(this.detectFrom, now + PAUSE_INTERVALS * this.interval);
	}

	/**
	 * Return the earliest time at which a node may be declared down, as currently known.
	 */
	long detectFrom() {
		return this.detectFrom;
	}

	/**
	 * Suspend failure detection if neither the tick thread nor the receiver ran, which
	 * means that this process was paused. If only the ticks are late, announcements were
	 * still received.
	 */
	private void suspendIfPaused(long now) {
		if (now - MonotonicTime.later(this.lastTick, this.polledAt) > PAUSE_INTERVALS * this.interval) {
			this.detectFrom = now + PAUSE_INTERVALS * this.interval;
		}
	}

	/**
	 * Allow time to read the buffered datagrams after the receiver has stalled.
	 */
	private void suspendIfReceiverStalled(long now) {
		if (this.announcementsOnly && now - this.polledAt > PAUSE_INTERVALS * this.interval) {
			this.detectFrom = MonotonicTime.later(this.detectFrom, now + this.interval / 2);
		}
	}

}
