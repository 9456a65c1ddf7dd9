package io.macula.gossip;

/**
 * Determines when a node is considered connected.
 */
public enum ConnectionMode {

	/**
	 * A node is connected while it has a link over Erlang's distribution protocol that
	 * both ends have authenticated with a cookie. Supports both JVM and BEAM nodes.
	 */
	DISTRIBUTION,

	/**
	 * A node is connected while its announcements keep arriving. No connections are
	 * opened. Intended for networks that allow only the datagrams, and for very large
	 * clusters.
	 */
	HEARTBEAT

}
