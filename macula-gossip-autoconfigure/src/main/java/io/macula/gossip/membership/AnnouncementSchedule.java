package io.macula.gossip.membership;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * When to announce this node: at once at the start, then every interval, and sooner when
 * a newcomer was heard, so that it need not wait for an interval to hear of us.
 * <p>
 * One answer serves every newcomer. It is delayed by chance, and no answer comes sooner
 * after another announcement than five times the longest delay; both grow with the number
 * of nodes, so that neither a hundred newcomers nor a thousand members cause a storm. One
 * that is connected to hears of us by that, and is answered later, in case it does not.
 * <p>
 * Times are nanoseconds of one monotonic clock. Not thread-safe.
 */
public final class AnnouncementSchedule {

	private static final long MIN_SPREAD_NANOS = Duration.ofMillis(10).toNanos();

	private static final long SPREAD_NANOS_PER_NODE = 100_000;

	private static final int GAP_SPREADS = 5;

	/**
	 * Others probe a node whose announcement is late by twice this part of an interval.
	 */
	private static final int OVERDUE_FRACTION = 10;

	/**
	 * How long a node that is connected to waits for an answer.
	 */
	private static final long CONTACT_NANOS = Duration.ofMillis(375).toNanos();

	private final long interval;

	private final RandomGenerator random;

	private long lastAt;

	private long nextAt;

	/**
	 * Create a schedule.
	 * @param interval time between two announcements
	 * @param random source of the delays
	 * @param firstAt when the first announcement is due
	 */
	public AnnouncementSchedule(Duration interval, RandomGenerator random, long firstAt) {
		this.interval = interval.toNanos();
		this.random = random;
		this.lastAt = firstAt;
		this.nextAt = firstAt;
	}

	/**
	 * A newcomer was heard.
	 * @param nodes how many nodes are known
	 * @param now the time now
	 */
	public void newcomer(int nodes, long now) {
		answer(nodes, now);
	}

	/**
	 * A newcomer was heard that is being connected to.
	 * @param nodes how many nodes are known
	 * @param now the time now
	 */
	public void contacted(int nodes, long now) {
		answer(nodes, now + CONTACT_NANOS);
	}

	private void answer(int nodes, long from) {
		long spread = Math.min(Math.max(MIN_SPREAD_NANOS, nodes * SPREAD_NANOS_PER_NODE), this.interval);
		long earliest = MonotonicTime.later(from, this.lastAt + GAP_SPREADS * spread);
		this.nextAt = MonotonicTime.earlier(this.nextAt, earliest + this.random.nextLong(spread));
	}

	/**
	 * Have the next announcement come now.
	 * @param now the time now
	 */
	public void expedite(long now) {
		this.nextAt = MonotonicTime.earlier(this.nextAt, now);
	}

	/**
	 * This node was announced.
	 * @param now the time now
	 */
	public void announced(long now) {
		this.lastAt = now;
		this.nextAt = now + this.interval;
	}

	/**
	 * Say whether this node has not been announced for so long that others will miss it
	 * soon.
	 * @param now the time now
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
