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

	private final long initial;

	private final long max;

	private final @Nullable RandomGenerator random;

	private long next;

	/**
	 * Create a backoff.
	 * @param initial the initial delay before jitter, at least 2 ns
	 * @param max the maximum delay
	 * @param random the source of jitter, or {@code null} for no jitter
	 */
	public Backoff(Duration initial, Duration max, @Nullable RandomGenerator random) {
		this.initial = initial.toNanos();
		this.max = max.toNanos();
		this.random = random;
		this.next = this.initial;
	}

	/**
	 * Return the current delay and increase the next one.
	 * @return the delay in nanoseconds
	 */
	public long nextNanos() {
		long delay = this.next;
		this.next = Math.min(2 * delay, this.max);
		return (this.random != null) ? delay - this.random.nextLong(delay / 2) : delay;
	}

	/**
	 * Return to the initial delay, typically after a success.
	 */
	public void reset() {
		this.next = this.initial;
	}

}
