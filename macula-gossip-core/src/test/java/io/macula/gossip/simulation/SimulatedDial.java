package io.macula.gossip.simulation;

import io.macula.gossip.NodeName;

/**
 * An attempt to connect.
 */
final class SimulatedDial {

	final SimulatedNode from;

	final NodeName name;

	final int to;

	/**
	 * Whether the dialer has sent its name.
	 */
	boolean nameSent;

	int nameSentAt;

	/**
	 * Whether the dialer has sent its challenge response, which allows the acceptor to
	 * establish the link.
	 */
	boolean responseSent;

	/**
	 * Whether this attempt gave way to the peer's simultaneous attempt.
	 */
	boolean yielded;

	boolean over;

	SimulatedDial(SimulatedNode from, NodeName name, int to) {
		this.from = from;
		this.name = name;
		this.to = to;
	}

	boolean isOver() {
		return this.over;
	}

}
