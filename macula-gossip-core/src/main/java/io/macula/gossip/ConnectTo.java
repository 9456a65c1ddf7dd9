package io.macula.gossip;

/**
 * Policy that determines which nodes the local node connects to in connection mode {@code
 * distribution}. The connecting side proves the cookie first, using a digest that can be
 * relayed. An attacker who induces a node to connect can therefore use that digest to
 * establish a link. Inbound connections must always prove the cookie first, regardless of
 * this policy.
 * <p>
 * Configured Erlang nodes, and those that they report, are dialled without a challenge.
 * Whoever controls their addresses or DNS name can relay the digest.
 */
public enum ConnectTo {

	/**
	 * Connect only to a node that has just answered a challenge for the key, at the port
	 * that its response covers. Because BEAM nodes cannot answer challenges, also
	 * reconnect to a node whose inbound link was lost, at the host that the link came
	 * from. If there is no key, connect to any node that announces the host it sends
	 * from.
	 */
	PROVEN,

	/**
	 * Like {@link #PROVEN}, but require a fresh challenge response for every connection.
	 * A BEAM node that has lost its link must reconnect by itself.
	 */
	PROVEN_EACH_TIME,

	/**
	 * Connect to any announced node through its EPMD. With a secret, connect to the host
	 * in the node's name; without one, only to the host that it sends from. This allows
	 * anyone who can send to the multicast group, or replay its traffic, to join without
	 * the key.
	 */
	ANNOUNCED

}
