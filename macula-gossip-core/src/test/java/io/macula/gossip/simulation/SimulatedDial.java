package io.macula.gossip.simulation;

import io.macula.gossip.NodeName;

/**
 * One simulated node's attempt to connect to another node.
 */
final class SimulatedDial {

	final SimulatedNode from;

	final NodeName name;

	final int to;

	/**
	 * Whether the dialling node has sent its node name, which starts the handshake.
	 */
	boolean nameSent;

	int nameSentAt;

	/**
	 * Whether the dialling node has answered the handshake's authentication challenge.
	 * The accepting node establishes the link when that answer arrives.
	 */
	boolean responseSent;

	/**
	 * Whether this attempt was abandoned in favour of a simultaneous attempt by the
	 * remote node.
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
