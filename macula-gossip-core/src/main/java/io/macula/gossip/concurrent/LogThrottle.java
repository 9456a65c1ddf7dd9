package io.macula.gossip.concurrent;

import java.time.Duration;

/**
 * A token bucket that limits how often one kind of message is logged, and counts the
 * suppressed messages. Times are nanoseconds of a monotonic clock. Not thread-safe.
 */
public final class LogThrottle {

	private final long intervalNanos;

	private final long burstNanos;

	/**
	 * When the whole burst is available again.
	 */
	private long refilledAt;

	private long suppressed;

	/**
	 * Create a throttle whose whole burst is available.
	 * @param burst how many lines may be logged at once, 1 or more
	 * @param interval the time per line after the burst
	 * @param now the current time
	 */
	public LogThrottle(int burst, Duration interval, long now) {
		this.intervalNanos = interval.toNanos();
		this.burstNanos = (burst - 1) * this.intervalNanos;
		this.refilledAt = now;
	}

	public boolean allows(long now) {
		return this.refilledAt - now <= this.burstNanos;
	}

	/**
	 * Count a line that was left out.
	 */
	public void suppress() {
		this.suppressed++;
	}

	/**
	 * Return how many lines were left out since the last one that was logged.
	 */
	public long suppressed() {
		return this.suppressed;
	}

	/**
	 * Count a line as logged.
	 * @param now the current time
	 * @return a suffix for the line that says how many were left out before it, or an
	 * empty string
	 */
	public String acquire(long now) {
		long skipped = this.suppressed;
		this.suppressed = 0;
		this.refilledAt = now + Math.max(0, this.refilledAt - now) + this.intervalNanos;
		return (skipped > 0) ? " (%d similar messages were suppressed)".formatted(skipped) : "";
	}

}
