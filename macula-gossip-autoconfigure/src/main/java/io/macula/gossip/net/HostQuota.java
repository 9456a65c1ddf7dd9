package io.macula.gossip.net;

import java.net.InetAddress;

/**
 * A number of places of which each host can have only so many, so that whoever wants more
 * uses up his own share. The hosts of one IPv6 network of 64 bits have a half of all
 * between them: they may be a LAN, and they may be a single host, which can use any of
 * these addresses. Safe for use by several threads.
 */
public final class HostQuota {

	private final int total;

	private final int perSource;

	private final int perNetwork;

	private final HostCounts taken = new HostCounts();

	/**
	 * Create shares, of which none is taken.
	 * @param total how many places there are, 1 or more
	 * @param perSource how many of them one address may have, 1 or more
	 */
	public HostQuota(int total, int perSource) {
		this.total = total;
		this.perSource = perSource;
		this.perNetwork = Math.max(perSource, total / 2);
	}

	/**
	 * Take a place.
	 * @param source the host that it is for
	 * @return whether there was one for it
	 */
	public synchronized boolean take(InetAddress source) {
		if (this.taken.total() >= this.total || this.taken.ofAddress(source) >= this.perSource
 || this.taken.ofNetwork(source) >= this.perNetwork) {
			return false;
		}
		this.taken.increment(source);
		return true;
	}

	/**
	 * Give a place back.
	 * @param source the host that it was taken for
	 */
	public synchronized void giveBack(InetAddress source) {
		this.taken.decrement(source);
	}

	/**
	 * Give all places back.
	 */
	public synchronized void clear() {
		this.taken.clear();
	}

}
