package io.macula.gossip;

/**
 * Membership state of a node, as seen by the local node.
 */
public enum NodeState {

	/**
	 * An announcement from the node was accepted, but the node is not connected.
	 */
	DISCOVERED,

	/**
	 * The node is up. This applies between its {@link NodeUpEvent} and its
	 * {@link NodeDownEvent}.
	 */
	CONNECTED,

	/**
	 * The node is up, but has been silent for longer than expected.
	 */
	SUSPECTED

}
