package io.macula.gossip.support;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.support.logging.ListenerWatch;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;

/**
 * What the starter's features need from its service beyond the API. Thread-safe.
 */
public interface ServiceInternals {

	/**
	 * Pass the cluster's up, down, metadata and readiness events to a feature, in order.
	 * The features share a thread, so it must not block or call the application.
	 * @param context the feature's context, whose destruction ends the calls. A service
	 * that no builder has built publishes its events there.
	 */
	default void observe(ApplicationContext context, Consumer<ApplicationEvent> feature) {
		observe(context, feature, null);
	}

	/**
	 * Pass the events to a feature that may block.
	 * @param thread the feature's own, which must run every task that it has accepted
	 */
	void observe(ApplicationContext context, Consumer<ApplicationEvent> feature, @Nullable Executor thread);

	/**
	 * Wrap an executor that starts threads on demand, so that its tasks outlast a
	 * shortage of threads.
	 */
	default RetryingExecutor retrying(Executor executor) {
		return new RetryingExecutor(executor);
	}

	/**
	 * Run a task whenever the trusted nodes may have changed. Unlike the events, that
	 * includes this node.
	 * @return ends the calls
	 */
	Runnable watchTrustedNodes(Runnable task, ScheduledExecutorService executor);

	/**
	 * Return a watch for a thread that calls the application's listeners. It is checked
	 * for as long as the caller refers to it.
	 * @param events what the listeners receive, such as "cluster events"
	 */
	default ListenerWatch watchListeners(String events) {
		return new ListenerWatch(events);
	}

	/**
	 * Return whether the node is a cluster of one by choice.
	 */
	default boolean isStandalone() {
		return false;
	}

	/**
	 * Return whether the node can link with JVM nodes. One that has to encrypt may be
	 * unable to.
	 */
	default boolean canLink() {
		return true;
	}

	/**
	 * Return whether the node is running, but its first intervals have not begun.
	 */
	default boolean isOpening() {
		return false;
	}

	/**
	 * Return whether the node is in its first intervals. Unlike
	 * {@link GossipClusterService#isJoining()}, this excludes the wait for silent peers,
	 * so a caller may wait for it to end.
	 */
	boolean isFindingNodes();

	/**
	 * Return whether peers or peer sources are configured.
	 */
	boolean hasPeers();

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
	 * Return why the node of an event went down.
	 */
	default Departure departureOf(NodeDownEvent event) {
		return Departure.UNKNOWN;
	}

	/**
	 * Return why a node is down, for a caller that may not have its event yet. Only the
	 * cause is known.
	 */
	default Departure departureOf(NodeName node) {
		return Departure.UNKNOWN;
	}

	/**
	 * Return whether the sender of a refusal may still be sending.
	 */
	default boolean isCurrent(GossipRefusal refusal) {
		return true;
	}

	/**
	 * Return the latest departures, including those of nodes that are no longer members,
	 * without the nodes that have announced themselves since.
	 */
	default List<DepartedNode> departures() {
		return List.of();
	}

	/**
	 * Prepare {@link #awaitRefusal} while a node is linked. Call this every second or so;
	 * it costs nothing once the node has responded.
	 */
	default void prepareRefusalCheck(NodeName node) {
	}

	/**
	 * Check whether a node whose link has closed refuses connections, as after a crash.
	 * @return completes if it does within the timeout, and at once if its port is
	 * unknown; cancel it to end the check
	 */
	default CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout) {
		return CompletableFuture.completedFuture(true);
	}

	/**
	 * Return whether this node is ready, or has ever been.
	 */
	default boolean hasBeenReady() {
		return true;
	}

	/**
	 * Make the node's first start fail if it would ignore the instances on other
	 * machines, although the user has not chosen that. If it has started, fail now.
	 * @param setting the property to report
	 * @param problem returns what would go wrong, as a sentence, unless the feature is
	 * unused
	 */
	default void requireAllInstances(String setting, Supplier<Optional<String>> problem) {
	}

	/**
	 * Return whether the node chooses its network interface automatically.
	 */
	default boolean choosesInterface() {
		return false;
	}

	/**
	 * Return what the node cannot do, although it is healthy.
	 */
	default List<String> limitations() {
		return List.of();
	}

	/**
	 * Return the internals of a service. They are found through its messenger, which
	 * proxies and decorators pass on.
	 */
	static ServiceInternals of(GossipClusterService service) {
		return (service.getMessenger() instanceof ProcessDirectory built) ? built.internals()
				: new OwnServiceInternals(service);
	}

}
