package io.macula.gossip.net;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the resources that hosts hold: per address, per {@linkplain Networks network}
 * and in total. Not thread-safe.
 */
public final class HostCounts {

	private final Map<InetAddress, Integer> byAddress = new HashMap<>();

	private final Map<InetAddress, Integer> byNetwork = new HashMap<>();

	private int total;

	public void increment(InetAddress host) {
		this.byAddress.merge(host, 1, Integer::sum);
		this.byNetwork.merge(Networks.of(host), 1, Integer::sum);
		this.total++;
	}

	public void decrement(InetAddress host) {
		decrement(this.byAddress, host);
		decrement(this.byNetwork, Networks.of(host));
		this.total--;
	}

	public int ofAddress(InetAddress host) {
		return this.byAddress.getOrDefault(host, 0);
	}

	public int ofNetwork(InetAddress host) {
		return this.byNetwork.getOrDefault(Networks.of(host), 0);
	}

	int total() {
		return this.total;
	}

	void clear() {
		this.byAddress.clear();
		this.byNetwork.clear();
		this.total = 0;
	}

	private static void decrement(Map<InetAddress, Integer> counts, InetAddress key) {
		counts.computeIfPresent(key, (address, count) -> (count > 1) ? count - 1 : null);
	}

}
