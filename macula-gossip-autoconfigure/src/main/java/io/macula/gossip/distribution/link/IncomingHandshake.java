package io.macula.gossip.distribution.link;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * A connection that came in and is in its handshake. Equal to itself alone.
 */
public final class IncomingHandshake {

	private final NodeName peer;

	/**
	 * The link that it may replace, as the other node holds it for dead. The
	 * {@link LinkSlots} guard it.
	 */
	public @Nullable Link replaces;

	/**
	 * The attempt of ours that has waited for it for long enough, and has told the other
	 * node our name since. The {@link LinkSlots} guard it.
	 */
	@Nullable Dial overtakenBy;

	public IncomingHandshake(NodeName peer) {
		this.peer = peer;
	}

	NodeName peer() {
		return this.peer;
	}

}
