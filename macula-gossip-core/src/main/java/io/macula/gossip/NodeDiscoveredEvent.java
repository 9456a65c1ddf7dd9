package io.macula.gossip;

/**
 * Event published when an announcement from a previously unknown node is accepted. The
 * node is not necessarily up yet; {@link NodeUpEvent} signals that.
 */
public final class NodeDiscoveredEvent extends GossipEvent {

	/**
	 * Create an event.
	 * @param source the service that published the event
	 * @param node a snapshot of the node at the time of the event
	 */
	public NodeDiscoveredEvent(GossipClusterService source, GossipNode node) {
		super(source, node);
	}

	@Override
	public Kind getKind() {
		return Kind.DISCOVERED;
	}

	@Override
	void tell(GossipListener listener) {
		listener.onNodeDiscovered(this);
	}

}
