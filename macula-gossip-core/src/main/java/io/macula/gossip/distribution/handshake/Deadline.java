package io.macula.gossip.distribution.handshake;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The point in time at which a timeout expires. Immutable.
 *
 * @param limit the original timeout
 * @param nanoTime the expiry time, on the scale of {@link System#nanoTime()}
 */
public record Deadline(Duration limit, long nanoTime) {

	public static Deadline after(Duration limit) {
		return new Deadline(limit, System.nanoTime() + limit.toNanos());
	}

	public long remainingNanos() {
		return Math.max(0, this.nanoTime - System.nanoTime());
	}

	/**
	 * Return the remaining milliseconds, for APIs where 0 means no timeout.
	 * @return the remaining milliseconds, at least 1
	 */
	public int remainingMillis() {
		return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(remainingNanos()));
	}

	boolean isExpired() {
		return remainingNanos() == 0;
	}

}
