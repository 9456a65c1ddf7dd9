package io.macula.gossip.feature;

import java.util.concurrent.TimeUnit;

/**
 * Both clocks at one moment, to measure a pause of this process. The monotonic clock
 * stands still while the machine sleeps, and the wall clock can be set back. Setting it
 * forward looks like a pause, so use this for no timeout that must not end early.
 *
 * @param nanos the monotonic clock
 * @param millis the wall clock
 */
public record ClockReading(long nanos, long millis) {

	public static ClockReading now() {
		return new ClockReading(System.nanoTime(), System.currentTimeMillis());
	}

	/**
	 * Return the time until a later reading, including any sleep.
	 */
	public long nanosUntil(ClockReading later) {
		return Math.max(later.nanos - this.nanos, TimeUnit.MILLISECONDS.toNanos(later.millis - this.millis));
	}

}
