package io.macula.gossip.distribution;

/**
 * Process names that the distribution layer uses itself.
 */
final class ReservedNames {

	/**
	 * The process that answers {@code is_auth}.
	 */
	static final String NET_KERNEL = "net_kernel";

	/**
	 * A name that no process has, which probes monitor.
	 */
	static final String NOBODY = "macula_gossip_nobody";

	private ReservedNames() {
	}

}
