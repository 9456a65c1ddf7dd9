package io.macula.gossip.service;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.FailureDetectionSettings;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.Protocol;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.TaskScheduler;

/**
 * Builder for a {@link GossipClusterService}, usable with or without auto-configuration.
 * Every setting except the {@code TaskScheduler} has a default. Values are validated by
 * {@link #build()}. Not thread-safe.
 * <p>
 * A node uses a missing interface within a second of its return, and notices a new one
 * within four intervals. A changed default route does not move the node. Links and the
 * embedded EPMD bind all addresses, but close connections to those of unused interfaces
 * before reading.
 * <p>
 * Linked nodes with a key announce to the last address of an unreachable member for 24
 * hours, so that they link again after a partition. A node without an environment that
 * reaches two environments takes requests and events from both, can lead for both, and
 * logs a warning.
 * <p>
 * The UDP receiver, the interface monitor, the embedded EPMD and the threads that prepare
 * keys are always platform threads. A custom {@code ThreadFactory} does not apply to
 * them. An application that pins every carrier thread looks paused to other nodes.
 */
public final class GossipClusterBuilder {

	final GossipOptions options;

	/**
	 * Create a builder.
	 * @param taskScheduler the scheduler that runs announcements and failure detection.
	 * While other tasks block it, failure detection is paused and announcements are
	 * delayed. It is not shut down with the service.
	 */
	public GossipClusterBuilder(TaskScheduler taskScheduler) {
		this.options = new GossipOptions(taskScheduler);
	}

	/**
	 * Set the name that distinguishes this cluster from others in this application.
	 * @param cluster the name, not empty
	 * @return this builder
	 */
	public GossipClusterBuilder cluster(String cluster) {
		this.options.cluster = cluster;
		return this;
	}

	/**
	 * Set whether the service starts automatically with the application context.
	 * @param autoStartup whether to start automatically; if {@code false}, call
	 * {@link GossipClusterService#start()} to join the cluster
	 * @return this builder
	 */
	public GossipClusterBuilder autoStartup(boolean autoStartup) {
		this.options.autoStartup = autoStartup;
		return this;
	}

	/**
	 * Set whether the node is a cluster of one. It then opens no socket, and always
	 * starts with the application context. Its keys, peers and Erlang nodes are ignored.
	 * @param standalone {@code false} by default
	 * @return this builder
	 */
	public GossipClusterBuilder standalone(boolean standalone) {
		this.options.standalone = standalone;
		return this;
	}

	/**
	 * Set the name of this node.
	 * @param nodeName the name, in the form {@code name@host}; {@code null} to generate
	 * one from the application name, the process ID and the address of the selected
	 * interface
	 * @return this builder
	 */
	public GossipClusterBuilder nodeName(@Nullable String nodeName) {
		this.options.nodeName = nodeName;
		return this;
	}

	/**
	 * Set the application name, which is published to connected nodes and is the prefix
	 * of the default node name. Characters that are not valid in a node name are replaced
	 * in that prefix. Surrounding white space is removed.
	 * @param applicationName the name, or {@code null} for none
	 * @return this builder
	 */
	public GossipClusterBuilder applicationName(@Nullable String applicationName) {
		this.options.applicationName = (applicationName != null) ? applicationName.strip() : null;
		return this;
	}

	/**
	 * Set the name of this node's environment. Two nodes whose names differ do not link.
	 * A node without one links with any. This prevents accidents, and is not a security
	 * boundary. It needs links.
	 * @param environment 1 to 64 ASCII letters, digits, dots, hyphens or underscores, or
	 * {@code null} (the default) for none
	 * @return this builder
	 */
	public GossipClusterBuilder environment(@Nullable String environment) {
		this.options.environment = environment;
		return this;
	}

	/**
	 * Set the multicast group.
	 * @param addr an IPv4 or IPv6 multicast address literal with an optional scope, or
	 * 255.255.255.255 to broadcast; {@code null} for the protocol's default
	 * @return this builder
	 */
	public GossipClusterBuilder addr(@Nullable String addr) {
		this.options.addr = addr;
		return this;
	}

	/**
	 * Set the UDP port.
	 * @param port from 1 to 65535
	 * @return this builder
	 */
	public GossipClusterBuilder port(int port) {
		this.options.port = port;
		return this;
	}

	/**
	 * Set the time between announcements.
	 * @param interval from 10 ms to 1 h; a shorter interval detects failures sooner and
	 * increases the load on every node proportionally
	 * @return this builder
	 */
	public GossipClusterBuilder interval(Duration interval) {
		this.options.interval = interval;
		return this;
	}

	/**
	 * Set the multicast time-to-live (TTL) of announcements.
	 * @param ttl from 0 to 255, where 0 keeps them on this machine and 1 on this subnet;
	 * it does not limit what the node receives or dials
	 * @return this builder
	 */
	public GossipClusterBuilder ttl(int ttl) {
		this.options.ttl = ttl;
		return this;
	}

	/**
	 * Set the secret that signs announcements. Announcements that are not signed with
	 * this or an {@linkplain #acceptedSecrets accepted} secret are rejected.
	 * @param secret the secret, not empty; {@code null} for none
	 * @return this builder
	 */
	public GossipClusterBuilder secret(@Nullable String secret) {
		this.options.secret = secret;
		return this;
	}

	/**
	 * Set additional secrets to accept. Use them to rotate the signing secret one node at
	 * a time, or to add a secret to a cluster that has a cookie.
	 * @param acceptedSecrets the secrets, none empty
	 * @return this builder
	 */
	public GossipClusterBuilder acceptedSecrets(List<String> acceptedSecrets) {
		this.options.acceptedSecrets = List.copyOf(acceptedSecrets);
		return this;
	}

	/**
	 * Set the network interfaces to use. Each is used whenever it is available.
	 * @param interfaces names, addresses or networks; empty for automatic selection
	 * @return this builder
	 */
	public GossipClusterBuilder interfaces(List<String> interfaces) {
		this.options.interfaces = List.copyOf(interfaces);
		return this;
	}

	/**
	 * Set the hosts that also receive each announcement by unicast, for networks without
	 * multicast.
	 * @param peers host names or addresses, each with an optional port
	 * @return this builder
	 */
	public GossipClusterBuilder peers(List<String> peers) {
		this.options.peers = List.copyOf(peers);
		return this;
	}

	/**
	 * Set the sources of additional unicast {@linkplain #peers peers}.
	 * @param sources the sources, which are queried for each announcement
	 * @return this builder
	 */
	public GossipClusterBuilder peerSources(List<GossipPeerSource> sources) {
		this.options.peerSources = List.copyOf(sources);
		return this;
	}

	/**
	 * Set whether linked nodes exchange the addresses of their members, so that one peer
	 * is enough to find the whole cluster. Enabled by default. An open cluster never
	 * does.
	 * @param peerExchange whether to send and accept member addresses
	 * @return this builder
	 */
	public GossipClusterBuilder peerExchange(boolean peerExchange) {
		this.options.peerExchange = peerExchange;
		return this;
	}

	/**
	 * Set Erlang or Elixir nodes to dial although they do not announce themselves. The
	 * visible nodes that they know are dialled too.
	 * @param erlangNodes names such as {@code my_app@10.0.0.7}; the host may be a DNS
	 * name whose addresses name the nodes
	 * @return this builder
	 */
	public GossipClusterBuilder erlangNodes(List<String> erlangNodes) {
		this.options.erlangNodes = List.copyOf(erlangNodes);
		return this;
	}

	/**
	 * Set the host at which other nodes reach this one. It becomes the host of the
	 * default node name.
	 * @param advertisedHost a host name or IP address, or {@code null} for the address of
	 * the chosen interface
	 * @return this builder
	 */
	public GossipClusterBuilder advertisedHost(@Nullable String advertisedHost) {
		this.options.advertisedHost = advertisedHost;
		return this;
	}

	/**
	 * Set the UDP port at which other nodes reach this node's {@link #port(int) port}.
	 * @param advertisedPort from 1 to 65535, or {@code null} if the port is not
	 * translated
	 * @return this builder
	 */
	public GossipClusterBuilder advertisedPort(@Nullable Integer advertisedPort) {
		this.options.advertisedPort = advertisedPort;
		return this;
	}

	/**
	 * Set the maximum number of tracked nodes.
	 * @param maxNodes from 1 to 1,000,000
	 * @return this builder
	 */
	public GossipClusterBuilder maxNodes(int maxNodes) {
		this.options.maxNodes = maxNodes;
		return this;
	}

	/**
	 * Set the failure detection timeouts.
	 * @param settings the settings, which are copied
	 * @return this builder
	 */
	public GossipClusterBuilder failureDetection(FailureDetectionSettings settings) {
		this.options.failureDetection = new FailureDetectionSettings(settings);
		return this;
	}

	/**
	 * Customize the failure detection timeouts.
	 * @param change a callback that modifies the current settings
	 * @return this builder
	 */
	public GossipClusterBuilder failureDetection(Consumer<FailureDetectionSettings> change) {
		change.accept(this.options.failureDetection);
		return this;
	}

	/**
	 * Set how nodes are determined to be connected.
	 * @param connectionMode {@link ConnectionMode#DISTRIBUTION} (the default) or
	 * {@link ConnectionMode#HEARTBEAT}
	 * @return this builder
	 */
	public GossipClusterBuilder connectionMode(ConnectionMode connectionMode) {
		this.options.connectionMode = connectionMode;
		return this;
	}

	/**
	 * Set the wire format of the announcements, which also determines the default
	 * multicast group.
	 * @param protocol the format
	 * @return this builder
	 */
	public GossipClusterBuilder protocol(Protocol protocol) {
		this.options.protocol = protocol;
		return this;
	}

	/**
	 * Set the link settings, which apply in connection mode {@code distribution}.
	 * @param settings the settings, which are copied
	 * @return this builder
	 */
	public GossipClusterBuilder links(LinkSettings settings) {
		this.options.links = new LinkSettings(settings);
		return this;
	}

	/**
	 * Customize the link settings.
	 * @param change a callback that modifies the current settings
	 * @return this builder
	 */
	public GossipClusterBuilder links(Consumer<LinkSettings> change) {
		change.accept(this.options.links);
		return this;
	}

	/**
	 * Set the supplier of the metadata that is published to connected nodes. The limits
	 * are 64 entries, 1,024 characters each and 48 KB in total. The key
	 * {@code spring.application.name} is reserved: the application name is always
	 * published.
	 * <p>
	 * The supplier is called by {@link #build()} for validation, and then on a dedicated
	 * thread each time the metadata is published. If it throws an exception on that
	 * thread, the previous values are published again.
	 * @param metadata the metadata supplier
	 * @return this builder
	 */
	public GossipClusterBuilder metadata(Supplier<Map<String, String>> metadata) {
		this.options.metadata = metadata;
		return this;
	}

	/**
	 * Set default metadata entries. The node's own metadata takes precedence over them,
	 * and they are retained when it is replaced. The auto-configuration supplies the web
	 * server's address this way. The entries are omitted if they do not fit within the
	 * limits.
	 * @param defaultMetadata called whenever the metadata is published
	 * @return this builder
	 */
	public GossipClusterBuilder defaultMetadata(Supplier<Map<String, String>> defaultMetadata) {
		this.options.defaultMetadata = defaultMetadata;
		return this;
	}

	/**
	 * Set whether the node is ready until {@link GossipClusterService#setReady} is
	 * called.
	 * @param ready {@code true} by default
	 * @return this builder
	 */
	public GossipClusterBuilder ready(boolean ready) {
		this.options.ready = ready;
		return this;
	}

	/**
	 * Set whether nodes on other machines are trusted in a cluster without a key. By
	 * default they are not, and a feature that needs all instances does not start.
	 * @param trustOpenCluster {@code false} if all instances share one machine
	 * @return this builder
	 */
	public GossipClusterBuilder trustOpenCluster(boolean trustOpenCluster) {
		this.options.trustOpenCluster = trustOpenCluster;
		return this;
	}

	/**
	 * Set the factory for the threads that run links, lookups, event listeners, message
	 * handlers and call responses. Datagram reception, network monitoring and the
	 * embedded EPMD always use platform threads. The factory is called on any thread, so
	 * its threads should not inherit thread-locals, and it should set their context class
	 * loader.
	 * @param threads the thread factory; its threads are named and marked as daemons
	 * before they start
	 * @return this builder
	 */
	public GossipClusterBuilder threads(ThreadFactory threads) {
		this.options.threads = threads;
		return this;
	}

	/**
	 * Set the converter for messages that contain records and beans.
	 * @param converter the converter to and from JSON; {@code null} to reject records and
	 * beans
	 * @return this builder
	 */
	public GossipClusterBuilder messageConverter(@Nullable GossipMessageConverter converter) {
		this.options.messageConverter = converter;
		return this;
	}

	/**
	 * Set the wall clock. It is used only for the timestamps of nodes and leave messages,
	 * not for timeouts.
	 * @param clock the clock
	 * @return this builder
	 */
	public GossipClusterBuilder clock(Clock clock) {
		this.options.clock = clock;
		return this;
	}

	/**
	 * Set the transport that provides datagrams, links and time. Not intended for
	 * application code: tests get an in-memory transport from
	 * macula-gossip-spring-boot-starter-test.
	 * @param transport the transport
	 * @return this builder
	 */
	public GossipClusterBuilder transport(Transport transport) {
		this.options.transport = transport;
		return this;
	}

	/**
	 * Add a publisher of Spring events.
	 * @param publisher the publisher, called for each event on the event dispatcher
	 * thread
	 * @return this builder
	 */
	public GossipClusterBuilder publishTo(ApplicationEventPublisher publisher) {
		this.options.listeners.add(() -> List.of(publisher::publishEvent));
		this.options.readinessListeners.add(() -> List.of(publisher::publishEvent));
		return this;
	}

	/**
	 * Add a listener.
	 * @param listener the listener, called for each event on the event dispatcher thread
	 * @return this builder
	 */
	public GossipClusterBuilder listener(GossipListener listener) {
		return listeners(() -> List.of(listener));
	}

	/**
	 * Add listeners that are looked up for each event, so that a bean that depends on the
	 * service can be a listener.
	 * @param listeners the supplier of the listeners, called on the event dispatcher
	 * thread
	 * @return this builder
	 */
	public GossipClusterBuilder listeners(Supplier<List<GossipListener>> listeners) {
		this.options.listeners
			.add(() -> listeners.get().stream().<Consumer<GossipEvent>>map((listener) -> listener::onEvent).toList());
		this.options.readinessListeners.add(() -> listeners.get()
			.stream()
			.<Consumer<NodeReadinessEvent>>map((listener) -> listener::onNodeReadiness)
			.toList());
		return this;
	}

	/**
	 * Build the service without starting it.
	 * @return a new service
	 * @throws GossipConfigurationException if a value is invalid
	 */
	public GossipClusterService build() {
		return new MulticastGossipClusterService(this.options.check());
	}

}
