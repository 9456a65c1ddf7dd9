package io.macula.gossip;

/**
 * Event published when a connected node goes down.
 * <p>
 * A normal stop is not graceful if its leave message cannot be delivered, as when the
 * network fails or the receiver is paused, or in heartbeat mode with the protocol
 * {@code libcluster}.
 * <p>
 * In heartbeat mode, the timeout grows after long gaps between announcements, to at most
 * 25.6 intervals, and an overloaded receiver waits up to ten more. A node that crashes
 * and returns under the same name within the timeout causes no event.
 */
public final class NodeDownEvent extends GossipEvent {

	private final NodeDownReason reason;

	private final boolean graceful;

	/**
	 * Create an event.
	 * @param source the service that published the event
	 * @param node a snapshot of the node at the time of the event
	 * @param reason the reason why the node is down
	 * @param graceful whether the node said that it was leaving
	 */
	public NodeDownEvent(GossipClusterService source, GossipNode node, NodeDownReason reason, boolean graceful) {
		super(source, node);
		this.reason = reason;
		this.graceful = graceful;
	}

	/**
	 * Return why the node is down.
	 * @return the reason
	 */
	public NodeDownReason getReason() {
		return this.reason;
	}

	/**
	 * Return whether the node said that it was leaving, as it does in a normal shutdown.
	 * Erlang and Elixir nodes never say so. It is also {@code false} for
	 * {@link NodeDownReason#STOPPED}, where the local node is the one that left.
	 * @return whether the node's leave message arrived
	 */
	public boolean isGraceful() {
		return this.graceful;
	}

	@Override
	public Kind getKind() {
		return Kind.DOWN;
	}

	@Override
	void tell(GossipListener listener) {
		listener.onNodeDown(this);
	}

	@Override
	public String toString() {
		return "NodeDownEvent[cluster=%s, node=%s, reason=%s]".formatted(getCluster(), getNode().name(), this.reason);
	}

}
