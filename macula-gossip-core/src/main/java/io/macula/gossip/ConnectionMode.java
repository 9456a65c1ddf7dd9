package io.macula.gossip;

/**
 * Determines when a node is considered connected.
 * <p>
 * In heartbeat mode a datagram is the only evidence of membership, and every node needs
 * the same interval. Without a secret, anyone can invent nodes, or take a node down by
 * spoofing its address. Announcements have no timestamp, so replaying them keeps a dead
 * node up, even with a secret. Two nodes with one name are both accepted, with a warning.
 * <p>
 * In that mode, a flood delays crash detection to about 20 seconds (53 at worst). It
 * takes a live node down if 13 announcements in a row are lost, or 3 if the overload goes
 * unnoticed. The libcluster format is encrypted but unsigned, so an attacker can alter
 * the end of a recorded name longer than 20 characters.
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
