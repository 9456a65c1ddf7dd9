package io.macula.gossip.membership;

/**
 * What an announcement was to the membership.
 */
public enum AnnouncementOutcome {

	/**
	 * From a node that is up.
	 */
	KNOWN,

	/**
	 * From a node that was not up before, and wants to hear of us.
	 */
	NEWCOMER,

	/**
	 * From a node that was not up before, and that will hear of us by our connection.
	 */
	CONTACTED,

	/**
	 * From a new node, for which there is no room: the table is full of nodes that are
	 * up, or were.
	 */
	FULL,

	/**
	 * From a new node that has to wait: its address has all the names in the table that
	 * one may have, or many that are not up, or names of which it will soon turn out what
	 * they are have the last places.
	 */
	CROWDED,

	/**
	 * From a node that has just said farewell: sent before that, and received after it.
	 */
	LEFT,

	/**
	 * From a time that is not now, older than one that came before, or not from where its
	 * node is.
	 */
	STALE

}
