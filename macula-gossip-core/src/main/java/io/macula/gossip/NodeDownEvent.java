package io.macula.gossip;

/**
 * Event published when a connected node goes down.
 */
public final class NodeDownEvent extends GossipEvent {

	private final NodeDownReason reason;

	/**
	 * Create an event.
	 * @param source the service that published the event
	 * @param node a snapshot of the node at the time of the event
	 * @param reason the reason why the node is down
	 */
	public NodeDownEvent(GossipClusterService source, GossipNode node, NodeDownReason reason) {
		super(source, node);
		this.reason = reason;
	}

	/**
	 * Return why the node is down.
	 * @return the reason
	 */
	public NodeDownReason getReason() {
		return this.reason;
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
