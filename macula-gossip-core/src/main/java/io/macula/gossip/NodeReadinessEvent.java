package io.macula.gossip;

import org.springframework.context.ApplicationEvent;

/**
 * Event published when a connected node starts or stops accepting traffic. It follows the
 * {@link NodeUpEvent} of a node that is already ready. It is not published before the
 * {@link NodeDownEvent} of a node that crashed.
 * <p>
 * This event is delivered in order with the {@link GossipEvent}s, on the same thread. If
 * listeners fall behind, only the latest change is delivered. If the application's event
 * multicaster is asynchronous, only a {@link GossipListener} keeps the order. Immutable.
 */
public final class NodeReadinessEvent extends ApplicationEvent {

	private final GossipNode node;

	/**
	 * Create an event.
	 * @param source the service that published the event
	 * @param node the node after the change
	 */
	public NodeReadinessEvent(GossipClusterService source, GossipNode node) {
		super(source);
		this.node = node;
	}

	@Override
	public GossipClusterService getSource() {
		return (GossipClusterService) super.getSource();
	}

	/**
	 * Return the name of the cluster.
	 * @return the name
	 */
	public String getCluster() {
		return getSource().getCluster();
	}

	/**
	 * Return the node after the change.
	 * @return the node
	 */
	public GossipNode getNode() {
		return this.node;
	}

	/**
	 * Return whether the node now accepts traffic.
	 * @return whether it is ready
	 */
	public boolean isReady() {
		return this.node.isReady();
	}

	@Override
	public String toString() {
		return "NodeReadinessEvent[cluster=%s, node=%s, ready=%s]".formatted(getCluster(), this.node.name(), isReady());
	}

}
