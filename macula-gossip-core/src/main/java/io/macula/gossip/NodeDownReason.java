package io.macula.gossip;

/**
 * The reason why a node is down.
 */
public enum NodeDownReason {

	/**
	 * The node sent a leave message.
	 */
	LEFT,

	/**
	 * No announcement was received from the node within the timeout. It has crashed, is
	 * hanging or is unreachable.
	 */
	SILENT,

	/**
	 * The node's link closed because it stopped, crashed or was disconnected.
	 */
	LINK_CLOSED,

	/**
	 * The node was silent and did not respond to a probe over its link or by datagram. It
	 * is hanging or unreachable.
	 */
	UNRESPONSIVE,

	/**
	 * The local node left the cluster, either permanently or to rejoin under a new name
	 * after an address change. All other nodes are reported as down.
	 */
	STOPPED

}
