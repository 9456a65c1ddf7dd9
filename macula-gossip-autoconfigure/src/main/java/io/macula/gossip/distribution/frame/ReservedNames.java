package io.macula.gossip.distribution.frame;

/**
 * Process names that the distribution layer uses itself.
 */
public final class ReservedNames {

	/**
	 * The process that answers {@code is_auth}.
	 */
	public static final String NET_KERNEL = "net_kernel";

	/**
	 * A name that no process has, which probes monitor.
	 */
	public static final String NOBODY = "macula_gossip_nobody";

	private ReservedNames() {
	}

}
