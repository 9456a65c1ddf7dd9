package io.macula.gossip.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.service.config.GossipSettings;

import org.springframework.aop.framework.AopProxyUtils;

/**
 * Lets the auto-configuration, which is in another package, call package-private parts of
 * the builder and the service. It uses them to hide the port of an instance that is out
 * of rotation, to observe messages, to hold events until the application's listeners
 * exist, and to keep the node connected until late in the shutdown.
 */
@Internal
public final class ServiceHooks {

	private ServiceHooks() {
	}

	/**
	 * Change the metadata after the application's own entries have been applied.
	 * @param builder the builder of the service
	 * @param filter changes the entries, and adds none
	 */
	public static void filterMetadata(GossipClusterBuilder builder, UnaryOperator<Map<String, String>> filter) {
		builder.options.metadataFilter = filter;
	}

	/**
	 * Hold events back until the application's listeners exist.
	 * @param builder the builder of the service
	 * @param wait blocks before each event, until they do
	 */
	public static void awaitListeners(GossipClusterBuilder builder, Runnable wait) {
		builder.options.awaitListeners = wait;
	}

	/**
	 * Observe the messages of the services that a builder builds.
	 * @param builder the builder
	 * @param observer records metrics and traces
	 */
	public static void observeMessages(GossipClusterBuilder builder, MessageObserver observer) {
		builder.options.messageObserver = observer;
	}

	/**
	 * Add a step that runs on the thread that starts the service, before any message can
	 * arrive.
	 * @param builder the builder of the service
	 * @param step the step
	 */
	public static void beforeStart(GossipClusterBuilder builder, Runnable step) {
		builder.options.beforeStart = step;
	}

	/**
	 * Add a check that runs whenever the service starts with real sockets.
	 * @param builder the builder of the service
	 * @param check takes the settings of the service, and throws to prevent the start
	 */
	public static void beforeSockets(GossipClusterBuilder builder, Consumer<GossipSettings> check) {
		builder.options.beforeSockets = builder.options.beforeSockets.andThen(check);
	}

	/**
	 * Accept any text as a key, because a test lacks the variables and the decryptor of
	 * production.
	 * @param builder the builder of a test's service
	 */
	public static void skipKeyChecks(GossipClusterBuilder builder) {
		builder.options.checksKeys = false;
	}

	/**
	 * Watch for a later call of {@link GossipClusterBuilder#peers}, even with an equal
	 * list.
	 * @param builder the builder of a test's service
	 * @return tests whether the peers have been replaced
	 */
	public static BooleanSupplier watchPeers(GossipClusterBuilder builder) {
		List<String> marker = new ArrayList<>(builder.options.peers);
		builder.options.peers = marker;
		return () -> builder.options.peers != marker;
	}

	/**
	 * Remove some Erlang nodes, and keep those that a customizer has added.
	 * @param builder the builder of a test's service
	 * @param names the entries to remove
	 */
	public static void removeErlangNodes(GossipClusterBuilder builder, List<String> names) {
		builder.erlangNodes(builder.options.erlangNodes.stream().filter((name) -> !names.contains(name)).toList());
	}

	/**
	 * Note that the application joins a Phoenix.PubSub, whose nodes need EPMD.
	 * @param builder the builder of the service
	 */
	public static void usePhoenix(GossipClusterBuilder builder) {
		builder.options.phoenix = true;
	}

	/**
	 * Make a service ignore the stop that Spring requests in the service's phase, because
	 * a node has to join late and leave late. The caller must call
	 * {@link GossipClusterService#stop()} instead.
	 * @param service the service
	 * @return {@code false} if it was not built by a {@link GossipClusterBuilder}, in
	 * which case nothing changes
	 */
	public static boolean leaveLate(GossipClusterService service) {
		if (targetOf(service) instanceof MulticastGossipClusterService built) {
			built.leaveLate();
			return true;
		}
		return false;
	}

	/**
	 * Close a service's links without a leave message, for a test.
	 * @param service the service
	 * @return {@code false} if no builder has built it
	 */
	public static boolean crash(GossipClusterService service) {
		if (targetOf(service) instanceof MulticastGossipClusterService built) {
			built.crash();
			return true;
		}
		return false;
	}

	private static Object targetOf(GossipClusterService service) {
		return Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(service), service);
	}

}
