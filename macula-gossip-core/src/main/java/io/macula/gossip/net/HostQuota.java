package io.macula.gossip.net;

import java.net.InetAddress;

/**
 * A fixed number of permits with a quota per host, so that a greedy host exhausts only
 * its own quota. An IPv6 /64 network may hold half of all permits, or one host's quota if
 * that is more: it may be a LAN, or a single host that can use any of its addresses.
 * Thread-safe.
 */
public final class HostQuota {

	private final int total;

	private final int perSource;

	private final int perNetwork;

	private final HostCounts acquired = new HostCounts();

	/**
	 * Create a quota with all permits available.
	 * @param total the number of permits, 1 or more
	 * @param perSource the maximum number of permits per address, 1 or more
	 */
	public HostQuota(int total, int perSource) {
		this.total = total;
		this.perSource = perSource;
		this.perNetwork = Math.max(perSource, total / 2);
	}

	/**
	 * Acquire a permit if one is available.
	 * @param source the host to charge
	 * @return whether a permit was acquired
	 */
	public synchronized boolean tryAcquire(InetAddress source) {
		if (this.acquired.total() >= this.total || this.acquired.ofAddress(source) >= this.perSource
				|| this.acquired.ofNetwork(source) >= this.perNetwork) {
			return false;
		}
		this.acquired.increment(source);
		return true;
	}

	/**
	 * Release a permit.
	 * @param source the host for which it was acquired
	 */
	public synchronized void release(InetAddress source) {
		this.acquired.decrement(source);
	}

	/**
	 * Release all permits.
	 */
	public synchronized void clear() {
		this.acquired.clear();
	}

}
