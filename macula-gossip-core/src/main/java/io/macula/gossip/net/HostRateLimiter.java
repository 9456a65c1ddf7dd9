package io.macula.gossip.net;

import java.net.InetAddress;

/**
 * Limits operations per second, both per host and in total, using a {@link HostQuota}
 * that is reset every second. Thread-safe.
 */
public final class HostRateLimiter {

	private static final long SECOND_NANOS = 1_000_000_000L;

	private final HostQuota quota;

	private long windowStart;

	/**
	 * Create a rate limiter.
	 * @param perSource the maximum number of operations per second for one host
	 * @param total the maximum number of operations per second for all hosts together
	 * @param now the current time of a monotonic clock, in nanoseconds
	 */
	public HostRateLimiter(int perSource, int total, long now) {
		this.quota = new HostQuota(total, perSource);
		this.windowStart = now;
	}

	/**
	 * Acquire a permit for one operation if the limits allow it.
	 * @param source the host to charge
	 * @param now the current time, in nanoseconds
	 * @return whether a permit was acquired
	 */
	public synchronized boolean tryAcquire(InetAddress source, long now) {
		if (now - this.windowStart >= SECOND_NANOS) {
			this.windowStart = now;
			this.quota.clear();
		}
		return this.quota.tryAcquire(source);
	}

}
