package io.macula.gossip.distribution.frame;

import java.util.Set;

/**
 * Process names that the distribution layer uses itself.
 */
public final class ReservedNames {

	/**
	 * The process that answers {@code is_auth}.
	 */
	public static final String NET_KERNEL = "net_kernel";

	/**
	 * An unregistered name that probes monitor.
	 */
	public static final String NOBODY = "macula_gossip_nobody";

	/**
	 * Receives metadata and leave messages. If a handler is registered under this name,
	 * it gets the calls, and the node's listener gets everything else.
	 */
	public static final String METADATA = "macula_gossip";

	/**
	 * Receives the acknowledgement that another node has stopped routing to this one.
	 */
	public static final String DRAINED = "macula_gossip_drained";

	/**
	 * Receives the addresses of another node's members.
	 */
	public static final String PEERS = "macula_gossip_peers";

	/**
	 * Receives another node's report that no data arrives on its link.
	 */
	public static final String STALLED = "macula_gossip_stalled";

	/**
	 * The names that an application's handlers cannot use.
	 */
	public static final Set<String> ALL = Set.of(METADATA, DRAINED, PEERS, STALLED, NET_KERNEL, GlobalNames.SERVER,
			NOBODY);

	private static final String FEATURE_PREFIX = "macula_gossip_";

	private ReservedNames() {
	}

	/**
	 * Return whether a name has the form of those that the starter's features register.
	 */
	public static boolean isFeature(String name) {
		return name.startsWith(FEATURE_PREFIX);
	}

}
