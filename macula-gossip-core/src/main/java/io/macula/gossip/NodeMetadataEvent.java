package io.macula.gossip;

/**
 * Event published when a connected node changes its metadata, or sends it after its
 * {@link NodeUpEvent}. The new metadata is available from {@link GossipNode#metadata()}
 * of {@link #getNode()}.
 */
public final class NodeMetadataEvent extends GossipEvent {

	/**
	 * Create an event.
	 * @param source the service that published the event
	 * @param node a snapshot of the node at the time of the event
	 */
	public NodeMetadataEvent(GossipClusterService source, GossipNode node) {
		super(source, node);
	}

	@Override
	public Kind getKind() {
		return Kind.METADATA;
	}

	@Override
	void tell(GossipListener listener) {
		listener.onNodeMetadata(this);
	}

}
