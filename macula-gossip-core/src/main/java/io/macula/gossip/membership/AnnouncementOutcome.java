package io.macula.gossip.membership;

/**
 * The result of passing an announcement or a leave message to {@link Membership}.
 */
public enum AnnouncementOutcome {

	/**
	 * The sender is already known, so no reply is needed.
	 */
	KNOWN,

	/**
	 * The sender is new or has returned, and needs an early announcement in reply.
	 */
	NEWCOMER,

	/**
	 * The sender is new or has returned, and will discover this node through the
	 * connection being made to it.
	 */
	CONTACTED,

	/**
	 * The sender is new and was rejected: the table is full of nodes that are or were up.
	 */
	FULL,

	/**
	 * The sender is new and was rejected for now. Its address has reached its quota or
	 * has many nodes that are not up, or the last slots are held by nodes whose
	 * connection attempts will soon finish.
	 */
	CROWDED,

	/**
	 * The sender has just left: the announcement was sent before its leave message but
	 * arrived after it.
	 */
	LEFT,

	/**
	 * The leave message has a timestamp too far from the current time, is older than an
	 * earlier one, or did not come from the node's address.
	 */
	STALE

}
