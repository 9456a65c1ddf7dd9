package io.macula.gossip;

/**
 * The reason why the local node made no attempt to connect to a discovered node.
 */
public enum ConnectRefusal {

	/**
	 * The node has not proven that it has the key.
	 */
	UNPROVEN,

	/**
	 * The node's datagrams came from a host other than the one in its name.
	 */
	WRONG_HOST,

	/**
	 * The host in the node's name cannot be resolved.
	 */
	UNKNOWN_HOST,

	/**
	 * Another node on the same host already uses the local node's name and owns the links
	 * for that name.
	 */
	NAME_TAKEN,

	/**
	 * Too many challenges or host name lookups are already pending.
	 */
	LIMITED

}
