package io.macula.gossip;

/**
 * Outcome of sending or receiving an announcement.
 */
public enum AnnouncementResult {

	/**
	 * Sent on one interface.
	 */
	SENT(Direction.SENT),

	/**
	 * Failed to send on one interface.
	 */
	FAILED(Direction.SENT),

	/**
	 * Accepted: an announcement or leave message from another node.
	 */
	ACCEPTED(Direction.RECEIVED),

	/**
	 * Accepted: a challenge to prove possession of the key, or a response to one. A
	 * challenge for another node counts too, whatever its key.
	 */
	PROOF(Direction.RECEIVED),

	/**
	 * The local node's own announcement, received through multicast loopback.
	 */
	OWN(Direction.RECEIVED),

	/**
	 * Carries the local node's name but came from another source. Either two nodes have
	 * the same name, or the local node's announcement was replayed.
	 */
	CONFLICT(Direction.RECEIVED),

	/**
	 * Rejected: not an announcement in this cluster's format.
	 */
	FOREIGN(Direction.RECEIVED),

	/**
	 * Rejected: contains no valid node name.
	 */
	MALFORMED(Direction.RECEIVED),

	/**
	 * Rejected: the local node has a secret and the datagram is not signed.
	 */
	UNSIGNED(Direction.RECEIVED),

	/**
	 * Rejected: not signed with an accepted secret.
	 */
	FORGED(Direction.RECEIVED),

	/**
	 * Rejected: a leave message whose timestamp is outside the accepted window or not
	 * newer than that of an earlier one, or whose source is not a recent address of the
	 * node.
	 */
	STALE(Direction.RECEIVED),

	/**
	 * Rejected: the node is unknown and the node table is full.
	 */
	FULL(Direction.RECEIVED),

	/**
	 * Rejected: a challenge from a host that has exceeded its rate limit.
	 */
	LIMITED(Direction.RECEIVED);

	private final Direction direction;

	AnnouncementResult(Direction direction) {
		this.direction = direction;
	}

	/**
	 * Return the direction of announcements with this result.
	 * @return sent or received
	 */
	public Direction direction() {
		return this.direction;
	}

	/**
	 * Direction of an announcement.
	 */
	public enum Direction {

		/**
		 * From this node to the group.
		 */
		SENT,

		/**
		 * From the group to this node.
		 */
		RECEIVED

	}

}
