package io.macula.gossip.service;

/**
 * Wire formats of announcements.
 *
 * @deprecated use {@link io.macula.gossip.Protocol}
 */
@Deprecated(since = "0.1.0")
public enum Protocol {

	/**
	 * Erlang's {@code macula_cluster_gossip}.
	 */
	MACULA,

	/**
	 * Elixir's libcluster.
	 */
	LIBCLUSTER;

	/**
	 * Return the default multicast group.
	 * @return an IPv4 address
	 */
	public String defaultAddr() {
		return current().defaultAddr();
	}

	io.macula.gossip.Protocol current() {
		return io.macula.gossip.Protocol.valueOf(name());
	}

}
