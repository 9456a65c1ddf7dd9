package io.macula.gossip;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.core.ParameterizedTypeReference;

/**
 * Manages this application's membership of one cluster. Announces the local node by UDP
 * multicast, discovers other nodes, and notifies listeners when nodes join and leave.
 * <p>
 * This is the counterpart of Erlang's {@code macula_cluster_gossip}: {@code start_link}
 * is {@link #start()}, {@code stop} is {@link #stop()}, {@code broadcast_now} is
 * {@link #broadcastNow()}, {@code get_discovered} is {@link #getDiscovered()} and {@code
 * get_connected} is {@link #getConnected()}. The service can be stopped and restarted.
 * <p>
 * Thread-safe. Query methods return immediately from memory, whether or not the service
 * is running.
 * <p>
 * A {@code SmartLifecycle} of an earlier phase that injects the service starts the node
 * before the web server, so use an {@code ObjectProvider} there. With Spring Cloud, a
 * refresh publishes changed metadata properties, unless {@link #updateMetadata} has been
 * called.
 * <p>
 * If an implementation returns a messenger of its own, the features follow the cluster's
 * Spring events, so a blocking listener delays them. Phoenix.PubSub needs the built
 * service's messenger.
 */
public interface GossipClusterService extends SmartLifecycle {

	/**
	 * Name of the cluster that an application joins if none is configured.
	 */
	String DEFAULT_CLUSTER = "default";

	/**
	 * Return the name of the cluster. The name distinguishes multiple clusters within one
	 * application and is not sent over the network.
	 * @return the name of the cluster
	 */
	String getCluster();

	/**
	 * Return the environment, which keeps this node apart from those of another one.
	 * @return the value of {@code macula.gossip.environment}, or {@code null} for none
	 */
	@Nullable String getEnvironment();

	/**
	 * Return whether this node is a cluster of one, because
	 * {@code macula.gossip.standalone} is set.
	 * @return whether it joins no cluster
	 */
	boolean isStandalone();

	/**
	 * Return the name that this node announces. A default name contains the address of a
	 * network interface, and changes if other nodes can reach this node only at a
	 * different address.
	 * @return the name, or {@code null} before the first {@link #start()}
	 */
	@Nullable NodeName getNodeName();

	/**
	 * Join the cluster: open the sockets, announce this node and listen for others.
	 * Returns as soon as the sockets are open. Has no effect if the service is already
	 * running.
	 * @throws GossipConfigurationException if the sockets cannot be opened as configured
	 */
	@Override
	void start();

	/**
	 * Leave the cluster: send a leave message, close the sockets, and report each
	 * connected node as down with {@link NodeDownReason#STOPPED}. Has no effect if the
	 * service is not running.
	 * <p>
	 * First waits up to four seconds for handlers to finish their current message while
	 * the links are open, and one more second after they have closed. No further messages
	 * are handled. Then returns once the listeners have been notified, or after five
	 * seconds if a listener blocks, in which case the remaining events are delivered
	 * later.
	 */
	@Override
	void stop();

	/**
	 * Announce this node immediately on the calling thread, without waiting for the next
	 * interval.
	 * @throws IllegalStateException if the service is not running
	 */
	void broadcastNow();

	/**
	 * Return the names of all known nodes, whether or not they are up.
	 * @return a copy sorted by name, excluding this node
	 */
	Set<NodeName> getDiscovered();

	/**
	 * Return the names of the nodes that are up. Those that are trusted are in
	 * {@link #getTrustedNodes()} by then.
	 * @return a copy sorted by name, excluding this node
	 */
	Set<NodeName> getConnected();

	/**
	 * Return the details of all known nodes.
	 * @return a copy sorted by name, excluding this node
	 */
	List<GossipNode> getNodes();

	/**
	 * Return the details of the given node.
	 * @param name name of the node
	 * @return the node, or empty if it is not known
	 */
	Optional<GossipNode> getNode(NodeName name);

	/**
	 * Return whether the link to a node is encrypted.
	 * @param name name of the node
	 * @return {@code false} if it is in clear, or there is no link
	 */
	boolean isEncrypted(NodeName name);

	/**
	 * Return whether a node has been discovered that is not up yet. Nodes that have gone
	 * down, have stopped announcing themselves or belong to another environment do not
	 * count.
	 * <p>
	 * As with {@link #isJoining()}, ask this first, and read the nodes second. Otherwise
	 * a node that links between the two calls is missing from both answers.
	 * @return whether more nodes may come up soon
	 */
	boolean isConnecting();

	/**
	 * Return whether this node has started so recently that it may not have found the
	 * others yet. That lasts two intervals, or up to eight while nodes are
	 * {@linkplain #isConnecting() connecting}. A node that has peers, is not among them
	 * and has found no other node waits for them first, for up to a minute.
	 * <p>
	 * Ask this first, and read the nodes second. The link that ends joining can come
	 * between the two calls, so nodes that were read earlier may lack it.
	 * @return whether it is still joining; {@code false} if it is not running
	 */
	boolean isJoining();

	/**
	 * Replace this node's metadata and publish it to connected nodes. Its readiness and
	 * the default entries, such as {@code http.port}, are retained.
	 * @param metadata at most 64 entries of at most 1024 characters each and 48 KB in
	 * total; must not contain {@code spring.application.name}, which is always published
	 * @throws IllegalArgumentException if the metadata exceeds these limits
	 */
	void updateMetadata(Map<String, String> metadata);

	/**
	 * Return the metadata that this node publishes, including the default entries.
	 * @return an immutable copy
	 */
	Map<String, String> getMetadata();

	/**
	 * Set one entry of this node's metadata and publish the change.
	 * @param key the key
	 * @param value the value
	 * @throws IllegalArgumentException if the result exceeds the limits of
	 * {@link #updateMetadata}, in which case the metadata is unchanged
	 */
	void putMetadata(String key, String value);

	/**
	 * Remove one entry of this node's metadata, even a default one, and publish the
	 * change.
	 * @param key the key, which need not be present
	 */
	void removeMetadata(String key);

	/**
	 * Call the builder's metadata suppliers again and publish the result.
	 */
	void refreshMetadata();

	/**
	 * Return whether this node is running and reports that it accepts traffic.
	 * @return whether it is ready
	 */
	boolean isReady();

	/**
	 * Set whether this node accepts traffic, and publish the change without waiting. The
	 * auto-configuration calls this for each change of Spring Boot's
	 * {@code ReadinessState}, so a Spring Boot application publishes an
	 * {@code AvailabilityChangeEvent} instead.
	 * @param ready whether it accepts traffic
	 */
	void setReady(boolean ready);

	/**
	 * Report that this node is not ready, and wait until each connected node has
	 * acknowledged that or has disconnected. Nodes that do not exchange readiness are not
	 * waited for. The auto-configuration calls this at shutdown.
	 * @param timeout the maximum time to wait
	 * @return {@code false} if the timeout elapsed or the thread was interrupted
	 */
	boolean drain(Duration timeout);

	/**
	 * Return this node and the connected nodes that integrations can trust. With a secret
	 * or cookie, all connected nodes are trusted. In an open cluster, only nodes on this
	 * machine are trusted, unless {@code macula.gossip.trust-open-cluster} is set.
	 * <p>
	 * The same list instance is returned, without locking, until a node comes up, goes
	 * down or changes its metadata or readiness. The list reflects a change before any
	 * listener is called. Each element is a snapshot taken at the node's last change and
	 * has the address of the node's link.
	 * @return an immutable list sorted by name; empty if the service is not running
	 */
	List<GossipNode> getTrustedNodes();

	/**
	 * Return the messenger for exchanging messages with connected nodes.
	 * @return the messenger, always the same instance; without links, its messages are
	 * not sent and its calls fail
	 */
	GossipMessenger getMessenger();

	/**
	 * Call a handler on every trusted instance of an application, with a timeout of 5
	 * seconds.
	 * @param <T> the response type
	 * @param application its {@code spring.application.name}, in any case
	 * @param process the handler's name
	 * @param request the request
	 * @param type the type to convert each response to
	 * @return the responses and the failures, as for
	 * {@link #callAll(String, String, Object, ParameterizedTypeReference, Duration)}
	 */
	default <T> CompletableFuture<CallResults<T>> callAll(String application, String process, @Nullable Object request,
			Class<T> type) {
		return callAll(application, process, request, type, GossipMessenger.DEFAULT_TIMEOUT);
	}

	/**
	 * Call a handler on every trusted instance of an application.
	 * @param <T> the response type
	 * @param application its {@code spring.application.name}, in any case
	 * @param process the handler's name
	 * @param request the request
	 * @param type the type to convert each response to
	 * @param timeout the maximum time to wait for all responses
	 * @return the responses and the failures, as for
	 * {@link #callAll(String, String, Object, ParameterizedTypeReference, Duration)}
	 */
	default <T> CompletableFuture<CallResults<T>> callAll(String application, String process, @Nullable Object request,
			Class<T> type, Duration timeout) {
		return callAll(application, process, request, ParameterizedTypeReference.<T>forType(type), timeout);
	}

	/**
	 * Call a handler on every {@linkplain #getTrustedNodes() trusted} instance of an
	 * application, including this one, whether or not it is ready. The calls run side by
	 * side, and this method does not block. An instance that is already down is not
	 * called, and one that stops in order instead of responding is no failure.
	 * <p>
	 * While this node is {@linkplain #isJoining() joining}, it first waits, for up to
	 * half of the timeout. The request is converted only then, so do not change it.
	 * @param <T> the response type
	 * @param application its {@code spring.application.name}, in any case
	 * @param process the handler's name
	 * @param request the request
	 * @param type the type to convert each response to
	 * @param timeout the maximum time to wait for all responses
	 * @return a future that completes once each instance has responded or failed. It
	 * fails with a {@link CallException} if this node is not running. Cancelling it ends
	 * the calls.
	 * @throws IllegalArgumentException if the request can be sent to no instance; after
	 * the wait above, the future fails with it instead
	 */
	default <T> CompletableFuture<CallResults<T>> callAll(String application, String process, @Nullable Object request,
			ParameterizedTypeReference<T> type, Duration timeout) {
		return InstanceCalls.start(this, application, process, request, type, timeout);
	}

	/**
	 * Return the current status of the service.
	 * @return the status, including the lifecycle state, network interfaces and problems
	 */
	GossipStatus getStatus();

	/**
	 * Return the peers that this node learned from its links, each named by its node.
	 * Nodes that are reached by multicast or as configured peers are not included.
	 * @return an immutable list; empty in an open cluster
	 */
	List<GossipPeer> getLearnedPeers();

	/**
	 * Explain why a node is or is not connected, based on local information: whether it
	 * was discovered, was rejected, could not be connected to, or its announcements
	 * cannot be received at all.
	 * @param name name of the node
	 * @return at least one human-readable sentence
	 */
	List<String> explain(NodeName name);

	/**
	 * Return the number of announcements with the given result since this service was
	 * created.
	 * @param result the result to count
	 * @return the count, which never decreases
	 */
	long getAnnouncementCount(AnnouncementResult result);

	/**
	 * Return statistics about connection attempts.
	 * @return the statistics; all zero in heartbeat mode
	 */
	LinkStatistics getLinkStatistics();

	/**
	 * Return statistics about event delivery.
	 * @return the numbers of queued and dropped events
	 */
	EventStatistics getEventStatistics();

	/**
	 * Return statistics about messages sent to local handlers.
	 * @return the statistics; all zero in heartbeat mode
	 */
	MessageStatistics getMessageStatistics();

}
