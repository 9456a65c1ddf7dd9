package io.macula.gossip.membership;

import java.time.Duration;

import io.macula.gossip.ConnectionMode;

/**
 * The settings of a {@link Membership}.
 *
 * @param mode what makes a node count as connected
 * @param interval time between two announcements of a node
 * @param limits the timeouts of failure detection
 * @param maxNodes the maximum number of nodes in the table, at least 1
 * @param maxPerSource the maximum number of nodes announced from one address, at least 1.
 * A lower value keeps forged names from filling the table, but shuts out nodes that share
 * an address with many others
 * @param forgeable whether anyone can announce any name
 */
public record MembershipSettings(ConnectionMode mode, Duration interval, FailureDetection limits, int maxNodes,
		int maxPerSource, boolean forgeable) {

	private static final int SOURCE_FRACTION = 4;

	private static final int MIN_PER_SOURCE = 64;

	/** With more nodes, reading at this rate takes fewer wake-ups. */
	private static final int READS_PER_INTERVAL = 15;

	/**
	 * Create settings for announcements that cannot be forged, with no quota per address.
	 * @param mode what makes a node count as connected
	 * @param interval time between two announcements of a node
	 * @param limits the timeouts of failure detection
	 * @param maxNodes the maximum number of nodes in the table
	 */
	public MembershipSettings(ConnectionMode mode, Duration interval, FailureDetection limits, int maxNodes) {
		this(mode, interval, limits, maxNodes, maxNodes, false);
	}

	/**
	 * Return the longest time between two announcements that are on time.
	 * @return the time in nanoseconds
	 */
	public long onTimeNanos() {
		return this.interval.toNanos() * 6 / 5;
	}

	/**
	 * Return how long announcements may wait to be read. That is zero unless a read would
	 * find several, and the timeouts leave room for it.
	 * @param nodes the number of known nodes
	 * @return the time in nanoseconds
	 */
	public long readDelayNanos(int nodes) {
		long interval = this.interval.toNanos();
		return (nodes > READS_PER_INTERVAL && this.mode == ConnectionMode.DISTRIBUTION
				&& this.limits.suspectAfter().toNanos() >= 2 * interval) ? interval / READS_PER_INTERVAL : 0;
	}

	/**
	 * Return settings for a cluster in which anyone can announce any name.
	 * @return a copy with a quota per address of a quarter of the table, but at least 64
	 * nodes
	 */
	public MembershipSettings withSourceQuota() {
		return new MembershipSettings(this.mode, this.interval, this.limits, this.maxNodes,
				Math.min(this.maxNodes, Math.max(this.maxNodes / SOURCE_FRACTION, MIN_PER_SOURCE)), true);
	}

}
