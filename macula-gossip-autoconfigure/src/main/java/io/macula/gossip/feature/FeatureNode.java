package io.macula.gossip.feature;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.ProcessDirectory;
import io.macula.gossip.support.logging.ListenerWatch;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;

/**
 * What a feature needs from its node: the membership feed, the state of joining, calls
 * and threads. It works with any {@link GossipClusterService}, including a mock or the
 * application's own. {@link ServiceInternals} documents the methods of equal name.
 * Thread-safe.
 */
public interface FeatureNode {

	/**
	 * Return the node of a service. An auto-configuration passes it to its beans. It is
	 * no bean itself, because Spring orders a start and a stop only by direct
	 * dependencies.
	 */
	static FeatureNode of(GossipClusterService service) {
		return new ServiceNode(service);
	}

	GossipClusterService service();

	/**
	 * Return the service's messenger, unless it is a mock without one.
	 */
	Optional<GossipMessenger> messenger();

	/**
	 * Return the service's cluster, unless it is a mock without one.
	 */
	Optional<String> name();

	// Membership

	default void observe(ApplicationContext context, Consumer<ApplicationEvent> feature) {
		observe(context, feature, null);
	}

	void observe(ApplicationContext context, Consumer<ApplicationEvent> feature, @Nullable Executor thread);

	Runnable watchTrustedNodes(Runnable task, ScheduledExecutorService executor);

	Departure departureOf(NodeDownEvent event);

	Departure departureOf(NodeName node);

	void prepareRefusalCheck(NodeName node);

	CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout);

	// Joining

	boolean isStandalone();

	boolean canLink();

	boolean isOpening();

	boolean isFindingNodes();

	boolean hasPeers();

	boolean isAwaitingPeers();

	boolean hasBeenReady();

	// Calls

	/**
	 * Call a process, beyond the limit on the application's pending calls. The caller
	 * must keep only a few calls pending for each node.
	 * @return the response; its stages must not run the application's callbacks, because
	 * all such calls may share one thread
	 */
	<T> CompletableFuture<@Nullable T> call(NodeName node, String process, @Nullable Object request, Class<T> type,
			Duration timeout);

	/**
	 * Return what OTP's protocols need, unless the messenger is the application's own.
	 */
	Optional<ProcessDirectory> processes();

	default boolean isBeamNode(NodeName node) {
		return processes().filter((directory) -> directory.isBeamNode(node)).isPresent();
	}

	// Threads

	RetryingExecutor retrying(Executor executor);

	ListenerWatch watchListeners(String events);

}
