package io.macula.gossip.support;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import io.macula.gossip.GossipClusterService;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.context.ApplicationEvent;

/**
 * What the starter's features need from its service beyond the API. A mock or an
 * application's own service gets the default methods. Thread-safe.
 */
public interface ServiceInternals {

	/**
	 * Pass the up, down, metadata and readiness events to a feature, in order. Each
	 * feature has its own queue, so no listener or multicaster can delay it.
	 * @return whether the service supports this
	 */
	default boolean observe(Consumer<ApplicationEvent> feature) {
		return false;
	}

	/**
	 * Return a watch for a thread that calls the application's listeners.
	 * @param events what the listeners receive, such as "cluster events"
	 */
	default ListenerWatch watchListeners(String events) {
		return new ListenerWatch(events);
	}

	/**
	 * Return whether the node is in its first intervals. Unlike
	 * {@link GossipClusterService#isJoining()}, this excludes the wait for silent peers,
	 * so a caller may wait for it to end.
	 */
	default boolean isFindingNodes() {
		return false;
	}

	/**
	 * Return whether the node has peers, is not among them and has never been connected.
	 */
	default boolean isAwaitingPeers() {
		return false;
	}

	/**
	 * Return whether the node's problems, if any, only hinder finding new nodes.
	 */
	default boolean canKeepLinks() {
		return false;
	}

	/**
	 * Return what the node cannot do, although it is healthy.
	 */
	default List<String> limitations() {
		return List.of();
	}

	static ServiceInternals of(GossipClusterService service) {
		Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(service), service);
		return (target instanceof Provider provider) ? provider.internals() : new ServiceInternals() {
		};
	}

	/**
	 * A service that has internals.
	 */
	interface Provider {

		ServiceInternals internals();

	}

}
