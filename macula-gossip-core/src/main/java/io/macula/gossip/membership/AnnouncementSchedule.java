package io.macula.gossip.membership;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Decides when this node announces itself: at start-up, then every interval, and early in
 * reply to a newcomer, so that the newcomer need not wait an interval to discover it.
 * <p>
 * One reply serves all newcomers. It has a random delay, and follows the previous
 * announcement by at least five times the maximum delay. Both grow with the number of
 * nodes, so that neither a hundred newcomers nor a thousand members cause a storm. A
 * newcomer that is being dialled discovers this node through the connection, and gets a
 * later reply as a fallback.
 * <p>
 * Times are nanoseconds of one monotonic clock. Not thread-safe.
 */
public final class AnnouncementSchedule {

	private static final long MIN_SPREAD_NANOS = Duration.ofMillis(10).toNanos();

	private static final long SPREAD_NANOS_PER_NODE = 100_000;

	private static final int GAP_SPREADS = 5;

	/**
	 * An announcement is overdue when it is late by the interval divided by this value.
	 * Other nodes send a probe when it is twice as late.
	 */
	private static final int OVERDUE_FRACTION = 10;

	/**
	 * Extra delay of the reply to a newcomer that is being dialled.
	 */
	private static final long DIALLED_REPLY_DELAY_NANOS = Duration.ofMillis(375).toNanos();

	private final long interval;

	private final RandomGenerator random;

	private long lastAt;

	private long nextAt;

	/**
	 * Create a schedule.
	 * @param interval time between two announcements
	 * @param random the source of random delays
	 * @param firstAt when the first announcement is due
	 */
	public AnnouncementSchedule(Duration interval, RandomGenerator random, long firstAt) {
		this.interval = interval.toNanos();
		this.random = random;
		this.lastAt = firstAt;
		this.nextAt = firstAt;
	}

	/**
	 * Schedule an early announcement in reply to a newcomer.
	 * @param nodes the number of known nodes
	 * @param now the current time
	 */
	public void replyToNewcomer(int nodes, long now) {
		long spread = Math.min(Math.max(MIN_SPREAD_NANOS, nodes * SPREAD_NANOS_PER_NODE), this.interval);
		long earliest = MonotonicTime.later(now, this.lastAt + GAP_SPREADS * spread);
		this.nextAt = MonotonicTime.earlier(this.nextAt, earliest + this.random.nextLong(spread));
	}

	/**
	 * Schedule a fallback reply to a newcomer that is being dialled.
	 * @param nodes the number of known nodes
	 * @param now the current time
	 */
	public void replyToDialledNewcomer(int nodes, long now) {
		replyToNewcomer(nodes, now + DIALLED_REPLY_DELAY_NANOS);
	}

	/**
	 * Make the next announcement due immediately.
	 * @param now the current time
	 */
	public void announceAtOnce(long now) {
		this.nextAt = MonotonicTime.earlier(this.nextAt, now);
	}

	/**
	 * Record that an announcement was sent.
	 * @param now the current time
	 */
	public void announced(long now) {
		this.lastAt = now;
		this.nextAt = now + this.interval;
	}

	/**
	 * Return whether the next announcement is so late that other nodes will soon probe or
	 * suspect this one.
	 * @param now the current time
	 * @return whether more than 1.1 intervals have passed
	 */
	public boolean isOverdue(long now) {
		return now - this.lastAt > this.interval + this.interval / OVERDUE_FRACTION;
	}

	/**
	 * Return when the next announcement is due.
	 * @return a time of the monotonic clock
	 */
	public long nextAt() {
		return this.nextAt;
	}

}
