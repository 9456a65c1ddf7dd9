package io.macula.gossip;

/**
 * Event published when a node comes up. Exactly one {@link NodeDownEvent} for the node is
 * published before its next {@code NodeUpEvent}. If the application's event multicaster
 * is asynchronous, only a {@link GossipListener} receives them in that order.
 * <p>
 * For a JVM node, the event is delayed so that {@link #getNode()} includes the
 * application name and metadata. If they do not arrive within half a second (5 seconds
 * while other nodes are joining), the event waits only for a probe response, and a
 * {@link NodeMetadataEvent} follows if they arrive later. The event is not delayed for
 * BEAM nodes or in heartbeat mode.
 */
public final class NodeUpEvent extends GossipEvent {

	/**
	 * Create an event.
	 * @param source the service that published the event
	 * @param node a snapshot of the node at the time of the event
	 */
	public NodeUpEvent(GossipClusterService source, GossipNode node) {
		super(source, node);
	}

	@Override
	public Kind getKind() {
		return Kind.UP;
	}

	@Override
	void tell(GossipListener listener) {
		listener.onNodeUp(this);
	}

}
