package io.macula.gossip;

import java.util.function.Consumer;

/**
 * Listener for events about the nodes of a cluster. An alternative to
 * {@code @EventListener} methods.
 * <p>
 * Callbacks are invoked in order and never concurrently, on the same thread as the Spring
 * events. A callback that blocks delays only later callbacks. An exception is logged, and
 * the next listener is still invoked.
 * <p>
 * This is not a functional interface, because a listener overrides only the methods that
 * it needs. Use {@link #of(Consumer)} to create a listener from a lambda.
 * <p>
 * An exception in an {@code @EventListener} method, in contrast to one in a callback,
 * makes Spring skip the remaining methods for that event. A listener that blocks for 10
 * seconds causes a warning.
 * <p>
 * Under backlog, ups and downs go first. They are dropped only for a node that came and
 * went while 10,000 events waited. At most 10,000 discoveries wait, and only each node's
 * newest metadata. A child context gets no events from before it started.
 */
public interface GossipListener {

	/**
	 * Create a listener that performs the same action for every event.
	 * @param action the action to perform
	 * @return the listener
	 */
	static GossipListener of(Consumer<? super GossipEvent> action) {
		return new GossipListener() {

			@Override
			public void onEvent(GossipEvent event) {
				action.accept(event);
			}

		};
	}

	/**
	 * Called for every {@link GossipEvent}. The default implementation delegates to the
	 * method for the event's type.
	 * @param event the event
	 */
	default void onEvent(GossipEvent event) {
		event.tell(this);
	}

	/**
	 * Called when a previously unknown node is discovered.
	 * @param event the event
	 */
	default void onNodeDiscovered(NodeDiscoveredEvent event) {
	}

	/**
	 * Called when a node comes up.
	 * @param event the event
	 */
	default void onNodeUp(NodeUpEvent event) {
	}

	/**
	 * Called when a connected node goes down.
	 * @param event the event
	 */
	default void onNodeDown(NodeDownEvent event) {
	}

	/**
	 * Called when a connected node changes its metadata, or sends it after its
	 * {@link NodeUpEvent}.
	 * @param event the event
	 */
	default void onNodeMetadata(NodeMetadataEvent event) {
	}

	/**
	 * Called when a connected node starts or stops accepting traffic. This event does not
	 * pass through {@link #onEvent}.
	 * @param event the event
	 */
	default void onNodeReadiness(NodeReadinessEvent event) {
	}

}
