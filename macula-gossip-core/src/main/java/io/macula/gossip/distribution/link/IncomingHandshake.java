package io.macula.gossip.distribution.link;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * An incoming connection whose handshake is in progress. Compared by identity.
 */
public final class IncomingHandshake {

	private final NodeName peer;

	/**
	 * The existing link that this connection may replace, because the peer considers it
	 * dead. Guarded by the {@link LinkSlots} lock.
	 */
	public @Nullable Link replaces;

	/**
	 * The outgoing attempt that timed out waiting for this handshake and has since sent
	 * this node's name. Guarded by the {@link LinkSlots} lock.
	 */
	@Nullable Dial overtakenBy;

	public IncomingHandshake(NodeName peer) {
		this.peer = peer;
	}

	NodeName peer() {
		return this.peer;
	}

}
