package io.macula.gossip;

import org.springframework.context.ApplicationEvent;

/**
 * Base class for events about a node of a cluster. Immutable.
 * <p>
 * Events are delivered one at a time and in order, on a thread dedicated to listeners. A
 * listener that blocks delays only later events. If the application's event multicaster
 * is asynchronous, only a {@link GossipListener} keeps that order.
 */
public abstract sealed class GossipEvent extends ApplicationEvent
		permits NodeDiscoveredEvent, NodeUpEvent, NodeDownEvent, NodeMetadataEvent {

	private final GossipNode node;

	GossipEvent(GossipClusterService source, GossipNode node) {
		super(source);
		this.node = node;
	}

	@Override
	public GossipClusterService getSource() {
		return (GossipClusterService) super.getSource();
	}

	/**
	 * Return the name of the cluster in which the event occurred.
	 * @return the name of the cluster
	 */
	public String getCluster() {
		return getSource().getCluster();
	}

	/**
	 * Return a snapshot of the node at the time of the event.
	 * @return the node
	 */
	public GossipNode getNode() {
		return this.node;
	}

	/**
	 * Return the kind of this event.
	 * @return the kind of event
	 */
	public abstract Kind getKind();

	/**
	 * Call the method of a listener that is for events of this type.
	 * @param listener the listener
	 */
	abstract void tell(GossipListener listener);

	@Override
	public String toString() {
		return "%s[cluster=%s, node=%s]".formatted(getClass().getSimpleName(), getCluster(), this.node.name());
	}

	/**
	 * The kind of an event, for code that handles all events uniformly.
	 */
	public enum Kind {

		/**
		 * {@link NodeDiscoveredEvent}.
		 */
		DISCOVERED,

		/**
		 * {@link NodeUpEvent}.
		 */
		UP,

		/**
		 * {@link NodeDownEvent}.
		 */
		DOWN,

		/**
		 * {@link NodeMetadataEvent}.
		 */
		METADATA

	}

}
