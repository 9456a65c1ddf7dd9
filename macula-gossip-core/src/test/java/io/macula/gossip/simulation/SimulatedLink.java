package io.macula.gossip.simulation;

/**
 * A simulated connection between two nodes. The accepting node treats the link as
 * established before the dialling node does.
 */
final class SimulatedLink {

	private final int dialer;

	private final int acceptor;

	private boolean dialerOpen = true;

	private boolean acceptorOpen = true;

	/**
	 * Whether the dialling node has completed the handshake.
	 */
	private boolean handshakeComplete;

	SimulatedLink(int dialer, int acceptor) {
		this.dialer = dialer;
		this.acceptor = acceptor;
	}

	boolean isOpen(int end) {
		return (end == this.dialer) ? this.dialerOpen : this.acceptorOpen;
	}

	void close(int end) {
		if (end == this.dialer) {
			this.dialerOpen = false;
		}
		else {
			this.acceptorOpen = false;
		}
	}

	int other(int end) {
		return (end == this.dialer) ? this.acceptor : this.dialer;
	}

	boolean joins(int one, int other) {
		return (this.dialer == one && this.acceptor == other) || (this.dialer == other && this.acceptor == one);
	}

	boolean isDialer(int end) {
		return end == this.dialer;
	}

	boolean isHandshakeComplete() {
		return this.handshakeComplete;
	}

	void completeHandshake() {
		this.handshakeComplete = true;
	}

}
