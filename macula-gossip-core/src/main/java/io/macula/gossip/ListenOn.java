package io.macula.gossip;

/**
 * The interfaces on which a node listens for links and, if it runs the embedded EPMD, for
 * EPMD requests.
 */
public enum ListenOn {

	/**
	 * The interfaces used for announcements, and the loopback interface. A connection to
	 * any other address of this machine is closed before any data is read.
	 */
	CHOSEN,

	/**
	 * All interfaces of this machine.
	 */
	ALL

}
