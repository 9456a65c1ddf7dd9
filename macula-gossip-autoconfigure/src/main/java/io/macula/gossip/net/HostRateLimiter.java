package io.macula.gossip.net;

import java.net.InetAddress;

/**
 * How much of something hosts may have done in a second, each and all together, by
 * {@link HostQuota}. Thread-safe.
 */
public final class HostRateLimiter {

	private static final long SECOND_NANOS = 1_000_000_000L;

	private final HostQuota shares;

	private long since;

	/**
	 * Create a budget.
	 * @param perSource how much a host may have in a second
	 * @param total how much all may have together
	 * @param now the time now, of a monotonic clock in nanoseconds
	 */
	public HostRateLimiter(int perSource, int total, long now) {
		this.shares = new HostQuota(total, perSource);
		this.since = now;
	}

	/**
	 * Take one from the budget.
	 * @param source the host that it is for
	 * @param now the time now
	 * @return whether there was one left
	 */
	public synchronized boolean take(InetAddress source, long now) {
		if (now - this.since >= SECOND_NANOS) {
			this.since = now;
			this.shares.clear();
		}
		return this.shares.take(source);
	}

}
