package io.macula.gossip.membership;

import java.time.Duration;

/**
 * The timeouts of failure detection. The first three count from a node's last sign of
 * life.
 *
 * @param suspectAfter the silence after which a node is suspected. A lower value detects
 * a dead node sooner but tolerates shorter pauses. A linked node is probed 0.9 intervals
 * earlier, but not within 1.2 intervals of its last sign of life
 * @param downAfter the silence after which a node is down in heartbeat mode, which has no
 * links. A lower value gives a faster {@code NodeDown} but tolerates shorter pauses and
 * fewer lost announcements. To survive a pause of {@code p}, it must exceed the interval
 * plus {@code p}; to survive {@code n} consecutive lost announcements, {@code n + 1}
 * intervals
 * @param forgetAfter the silence after which a node that is not up is removed. A higher
 * value keeps dead nodes listed, and their table slots occupied, for longer
 * @param probeTimeout the time that a suspected linked node has left to respond to the
 * probe before it is down. A lower value gives a faster {@code NodeDown} but tolerates
 * shorter pauses
 */
public record FailureDetection(Duration suspectAfter, Duration downAfter, Duration forgetAfter, Duration probeTimeout) {

	private static final double SUSPECT_INTERVALS = 2.1;

	private static final double DOWN_INTERVALS = 3.2;

	private static final double FORGET_INTERVALS = 20;

	private static final double PROBE_INTERVALS = 1.2;

	/**
	 * Validate the timeouts.
	 * @throws IllegalArgumentException unless all are positive and each of the first
	 * three is longer than the one before
	 */
	public FailureDetection {
		if (suspectAfter.isNegative() || suspectAfter.isZero() || suspectAfter.compareTo(downAfter) >= 0
				|| downAfter.compareTo(forgetAfter) >= 0) {
			throw new IllegalArgumentException("suspect-after (" + suspectAfter + "), down-after (" + downAfter
					+ ") and forget-after (" + forgetAfter + ") must be positive and each longer than the one before");
		}
		if (probeTimeout.isNegative() || probeTimeout.isZero()) {
			throw new IllegalArgumentException("probe-timeout (" + probeTimeout + ") must be positive");
		}
	}

	/**
	 * Return the default timeouts for an interval. At 1500 ms, a 3 s pause is tolerated
	 * and a lost host is down in less than 5 s.
	 * @param interval time between two announcements of a node
	 * @return suspected after 2.1, down after 3.2 and forgotten after 20 intervals; a
	 * suspected node has 1.2 intervals left to answer the probe
	 */
	public static FailureDetection forInterval(Duration interval) {
		return new FailureDetection(times(interval, SUSPECT_INTERVALS), times(interval, DOWN_INTERVALS),
				times(interval, FORGET_INTERVALS), times(interval, PROBE_INTERVALS));
	}

	static long suspectNanos(long interval) {
		return (long) (interval * SUSPECT_INTERVALS);
	}

	static long downNanos(long interval) {
		return (long) (interval * DOWN_INTERVALS);
	}

	/**
	 * Return the announcement interval, in nanoseconds, for which the given timeout is
	 * the default.
	 */
	static long intervalFor(Duration downAfter) {
		return (long) (downAfter.toNanos() / DOWN_INTERVALS);
	}

	private static Duration times(Duration interval, double factor) {
		return Duration.ofNanos((long) (interval.toNanos() * factor));
	}

}
