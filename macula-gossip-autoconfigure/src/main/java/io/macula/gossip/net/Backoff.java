package io.macula.gossip.net;

import java.time.Duration;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

/**
 * Exponential backoff between retries: the delay doubles up to a maximum. Optional jitter
 * shortens each delay by up to half, so that callers that failed together do not retry
 * together. Not thread-safe.
 */
public final class Backoff {

	private final long first;

	private final long longest;

	private final @Nullable RandomGenerator random;

	private long next;

	/**
	 * Create a backoff.
	 * @param first the initial delay before jitter, at least 2 ns
	 * @param longest the maximum delay
	 * @param random the source of jitter, or {@code null} for no jitter
	 */
	public Backoff(Duration first, Duration longest, @Nullable RandomGenerator random) {
		this.first = first.toNanos();
		this.longest = longest.toNanos();
		this.random = random;
		this.next = this.first;
	}

	/**
	 * Return the current delay and increase the next one.
	 * @return the delay in nanoseconds
	 */
	public long nextNanos() {
		long pause = this.next;
		this.next = Math.min(2 * pause, this.longest);
		return (this.random != null) ? pause - this.random.nextLong(pause / 2) : pause;
	}

	/**
	 * Return to the initial delay, typically after a success.
	 */
	public void reset() {
		this.next = this.first;
	}

}
