package io.macula.gossip.membership;

import java.util.Arrays;

/**
 * The intervals between the latest announcements of one node. The caller leaves out short
 * gaps, which come from duplicates and replies to newcomers.
 */
final class ArrivalIntervals {

	private static final int REMEMBERED = 4;

	private static final int MIN_LONG_GAPS = 6;

	private final long[] last = new long[REMEMBERED];

	private int count;

	private int longGaps;

	private long shortestLongGap;

	/**
	 * Record an announcement.
	 * @param gap the time since the previous announcement
	 * @param longThreshold the threshold from which a gap is too long for a node with the
	 * local interval
	 */
	void add(long gap, long longThreshold) {
		this.last[this.count % REMEMBERED] = gap;
		this.count++;
		if (gap < longThreshold) {
			this.longGaps = 0;
			return;
		}
		this.shortestLongGap = (this.longGaps > 0) ? Math.min(this.shortestLongGap, gap) : gap;
		this.longGaps++;
	}

	boolean isEmpty() {
		return this.count == 0;
	}

	/**
	 * Return the expected time until the next announcement. This is the second longest
	 * recent gap, because the longest may be due to a lost announcement; the only gap if
	 * there is just one; or 0 if there is none.
	 */
	long expectedGap() {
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
		return (this.longGaps >= MIN_LONG_GAPS) ? this.shortestLongGap : 0;
	}

}
