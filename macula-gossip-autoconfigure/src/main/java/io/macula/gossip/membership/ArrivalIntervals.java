package io.macula.gossip.membership;

import java.util.Arrays;

/**
 * The intervals between the latest announcements of one node. The caller leaves out short
 * gaps, which come from duplicates and replies to newcomers.
 */
final class ArrivalIntervals {

	private static final int REMEMBERED = 4;

	private static final int MANY = 6;

	private final long[] last = new long[REMEMBERED];

	private int count;

	private int longOnes;

	private long shortestLongOne;

	/**
	 * Record an announcement.
	 * @param gap the time since the previous announcement
	 * @param longFrom the threshold from which a gap is too long for a node with the
	 * local interval
	 */
	void add(long gap, long longFrom) {
		this.last[this.count % REMEMBERED] = gap;
		this.count++;
		if (gap < longFrom) {
			this.longOnes = 0;
			return;
		}
		this.shortestLongOne = (this.longOnes > 0) ? Math.min(this.shortestLongOne, gap) : gap;
		this.longOnes++;
	}

	boolean isEmpty() {
		return this.count == 0;
	}

	/**
	 * Return the expected time until the next announcement. This is the second longest
	 * recent gap, because the longest may be due to a lost announcement; the only gap if
	 * there is just one; or 0 if there is none.
	 */
	long usual() {
		if (this.count <= 1) {
			return this.last[0];
		}
		long[] sorted = this.last.clone();
		Arrays.sort(sorted);
		return sorted[REMEMBERED - 2];
	}

	/**
	 * Return the node's interval if enough consecutive gaps were long to infer it,
	 * otherwise 0.
	 */
	long interval() {
		return (this.longOnes >= MANY) ? this.shortestLongOne : 0;
	}

}
