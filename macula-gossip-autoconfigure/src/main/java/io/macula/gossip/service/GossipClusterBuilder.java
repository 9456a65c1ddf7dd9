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
 * Builds a {@link GossipClusterService}, with auto-configuration or without. All but the
 * {@code TaskScheduler} has a default; values are checked by {@link #build()}. Not
 * thread-safe.
 */
public final class GossipClusterBuilder {

	/**
	 * Default UDP port.
	 * @deprecated leave the setting unset to use its default
	 */
	@Deprecated(since = "0.1.0")
	public static final int DEFAULT_PORT = GossipOptions.DEFAULT_PORT;

	/**
	 * Default time between announcements.
	 * @deprecated leave the setting unset to use its default
	 */
	@Deprecated(since = "0.1.0")
	public static final Duration DEFAULT_INTERVAL = GossipOptions.DEFAULT_INTERVAL;

	/**
	 * Default maximum number of tracked nodes.
	 * @deprecated leave the setting unset to use its default
	 */
	@Deprecated(since = "0.1.0")
	public static final int DEFAULT_MAX_NODES = GossipOptions.DEFAULT_MAX_NODES;

	final GossipOptions options;

	/**
	 * Create a builder.
	 * @param taskScheduler runs the loop that announces and judges. While other work
	 * blocks it nobody is judged, and announcements are late; it is not shut down with
	 * the service
	 */
	public GossipClusterBuilder(TaskScheduler taskScheduler) {
		this.options = new GossipOptions(taskScheduler);
	}

	/**
	 * Set the name that tells this cluster from others in this application.
	 * @param cluster the name, not empty
	 * @return this builder
	 */
	public GossipClusterBuilder cluster(String cluster) {
		this.options.cluster = cluster;
		return this;
	}

	/**
	 * Set whether a Spring context starts the service with itself.
	 * @param autoStartup whether it does; if not, {@link GossipClusterService#start()}
	 * takes part
	 * @return this builder
	 */
	public GossipClusterBuilder autoStartup(boolean autoStartup) {
		this.options.autoStartup = autoStartup;
		return this;
	}

	/**
	 * Set the name of this node.
	 * @param nodeName the name, {@code name@host}; {@code null} to make one from the
	 * application's name, the process id and the address of the chosen interface
	 * @return this builder
	 */
	public GossipClusterBuilder nodeName(@Nullable String nodeName) {
		this.options.nodeName = nodeName;
		return this;
	}

	/**
	 * Set the application's name, which linked nodes are told, and a default node name
	 * begins with.
	 * @param applicationName the name; characters that no node name may hold are replaced
	 * in that. {@code null} if it has none
	 * @return this builder
	 */
	public GossipClusterBuilder applicationName(@Nullable String applicationName) {
		this.options.applicationName = applicationName;
		return this;
	}

	/**
	 * Set the multicast group.
	 * @param addr an IPv4 or IPv6 multicast address, written out, with a scope or not, or
	 * 255.255.255.255 to broadcast; {@code null} for the one of the protocol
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
	 * Set the time between two announcements.
	 * @param interval from 10 ms to 1 h: shorter finds silence sooner, and costs each
	 * node that much more work
	 * @return this builder
	 */
	public GossipClusterBuilder interval(Duration interval) {
		this.options.interval = interval;
		return this;
	}

	/**
	 * Set how far announcements go.
	 * @param ttl from 0 (this machine) over 1 (this subnet) to 255
	 * @return this builder
	 */
	public GossipClusterBuilder ttl(int ttl) {
		this.options.ttl = ttl;
		return this;
	}

	/**
	 * Set the secret that signs announcements; those that it did not sign are refused.
	 * @param secret the secret, not empty; {@code null} for none
	 * @return this builder
	 */
	public GossipClusterBuilder secret(@Nullable String secret) {
		this.options.secret = secret;
		return this;
	}

	/**
	 * Set further secrets that are accepted, to change the one that signs node by node,
	 * or to add one to a cluster that has a cookie.
	 * @param acceptedSecrets the secrets, none empty
	 * @return this builder
	 */
	public GossipClusterBuilder acceptedSecrets(List<String> acceptedSecrets) {
		this.options.acceptedSecrets = List.copyOf(acceptedSecrets);
		return this;
	}

	/**
	 * Set the network interfaces to use, whenever they are there.
	 * @param interfaces names, addresses or networks; empty to have one chosen
	 * @return this builder
	 */
	public GossipClusterBuilder interfaces(List<String> interfaces) {
		this.options.interfaces = List.copyOf(interfaces);
		return this;
	}

	/**
	 * Set hosts that get each announcement by unicast too, where multicast is not
	 * carried.
	 * @param peers host names or addresses, with a port or not
	 * @return this builder
	 */
	public GossipClusterBuilder peers(List<String> peers) {
		this.options.peers = List.copyOf(peers);
		return this;
	}

	/**
	 * Set the sources of further such hosts.
	 * @param sources are asked for them again at each announcement
	 * @return this builder
	 */
	public GossipClusterBuilder peerSources(List<GossipPeerSource> sources) {
		this.options.peerSources = List.copyOf(sources);
		return this;
	}

	/**
	 * Set how many nodes the table may hold.
	 * @param maxNodes from 1 to 1,000,000
	 * @return this builder
	 */
	public GossipClusterBuilder maxNodes(int maxNodes) {
		this.options.maxNodes = maxNodes;
		return this;
	}

	/**
	 * Set how long a node may be silent.
	 * @param settings the settings, which are copied
	 * @return this builder
	 */
	public GossipClusterBuilder failureDetection(FailureDetectionSettings settings) {
		this.options.failureDetection = new FailureDetectionSettings(settings);
		return this;
	}

	/**
	 * Change how long a node may be silent.
	 * @param change changes the settings
	 * @return this builder
	 */
	public GossipClusterBuilder failureDetection(Consumer<FailureDetectionSettings> change) {
		change.accept(this.options.failureDetection);
		return this;
	}

	/**
	 * Set all limits of failure detection; {@code null} selects the default.
	 * @param suspectAfter silence before a node is suspected
	 * @param downAfter silence before a node is down in heartbeat mode
	 * @param forgetAfter how long a node that is not up stays listed
	 * @param probeTimeout time for a suspected node to respond
	 * @return this builder
	 * @deprecated use {@link #failureDetection(Consumer)}
	 */
	@Deprecated(since = "0.1.0")
	public GossipClusterBuilder failureDetection(@Nullable Duration suspectAfter, @Nullable Duration downAfter,
			@Nullable Duration forgetAfter, @Nullable Duration probeTimeout) {
		return failureDetection((settings) -> {
			settings.setSuspectAfter(suspectAfter);
			settings.setDownAfter(downAfter);
			settings.setForgetAfter(forgetAfter);
			settings.setProbeTimeout(probeTimeout);
		});
	}

	/**
	 * Set what makes a node count as connected.
	 * @param connectionMode links, the default, or heartbeats
	 * @return this builder
	 */
	public GossipClusterBuilder connectionMode(ConnectionMode connectionMode) {
		this.options.connectionMode = connectionMode;
		return this;
	}

	/**
	 * Set the wire format of the announcements, and with it the default group.
	 * @param protocol the format
	 * @return this builder
	 */
	public GossipClusterBuilder protocol(Protocol protocol) {
		this.options.protocol = protocol;
		return this;
	}

	/**
	 * Set the wire format of the announcements.
	 * @param protocol the format
	 * @return this builder
	 * @deprecated use {@link #protocol(Protocol)}
	 */
	@Deprecated(since = "0.1.0")
	public GossipClusterBuilder protocol(io.macula.gossip.service.Protocol protocol) {
		return protocol(protocol.current());
	}

	/**
	 * Set how links are made, in connection mode {@code distribution}.
	 * @param settings the settings, which are copied
	 * @return this builder
	 */
	public GossipClusterBuilder links(LinkSettings settings) {
		this.options.links = new LinkSettings(settings);
		return this;
	}

	/**
	 * Change how links are made.
	 * @param change changes the settings
	 * @return this builder
	 */
	public GossipClusterBuilder links(Consumer<LinkSettings> change) {
		change.accept(this.options.links);
		return this;
	}

	/**
	 * Set what this node tells of itself to those that it links to.
	 * @param metadata asked each time, for 64 entries of 1024 characters and 48 KB in all
	 * at most, none of them {@code spring.application.name}, which is told in any case.
	 * It is asked on a thread of its own; where it throws, what it returned before is
	 * told again
	 * @return this builder
	 */
	public GossipClusterBuilder metadata(Supplier<Map<String, String>> metadata) {
		this.options.metadata = metadata;
		return this;
	}

	/**
	 * Set entries that are published beneath the node's own metadata, and stay when that
	 * is replaced. The auto-configuration supplies the web server's address this way.
	 * They are left out if they do not fit within the limits.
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
	 * Set whether nodes on other machines are trusted in a cluster without a key.
	 * @param trustOpenCluster {@code false} by default
	 * @return this builder
	 */
	public GossipClusterBuilder trustOpenCluster(boolean trustOpenCluster) {
		this.options.trustOpenCluster = trustOpenCluster;
		return this;
	}

	/**
	 * Set what makes the threads of links, look-ups, events, handlers and answers. What
	 * receives, what follows the network and an embedded EPMD have the platform's.
	 * @param threads makes threads, which are named and made daemons before they start
	 * @return this builder
	 */
	public GossipClusterBuilder threads(ThreadFactory threads) {
		this.options.threads = threads;
		return this;
	}

	/**
	 * Set how messages are made of records and beans.
	 * @param converter makes JSON of them; {@code null} to refuse them
	 * @return this builder
	 */
	public GossipClusterBuilder messageConverter(@Nullable GossipMessageConverter converter) {
		this.options.messageConverter = converter;
		return this;
	}

	/**
	 * Set the clock that people read, for the times of nodes and farewells alone.
	 * @param clock the clock
	 * @return this builder
	 */
	public GossipClusterBuilder clock(Clock clock) {
		this.options.clock = clock;
		return this;
	}

	/**
	 * Set where datagrams, links and time come from. Not for applications, which have it
	 * from macula-gossip-spring-boot-starter-test in their tests.
	 * @param transport the transport
	 * @return this builder
	 */
	public GossipClusterBuilder transport(Transport transport) {
		this.options.transport = transport;
		return this;
	}

	/**
	 * Add a publisher of Spring events.
	 * @param publisher takes each event, on the dispatcher's thread
	 * @return this builder
	 */
	public GossipClusterBuilder publishTo(ApplicationEventPublisher publisher) {
		this.options.listeners.add(() -> List.of(publisher::publishEvent));
		this.options.readinessListeners.add(() -> List.of(publisher::publishEvent));
		return this;
	}

	/**
	 * Add a listener.
	 * @param listener takes each event, on the dispatcher's thread
	 * @return this builder
	 */
	public GossipClusterBuilder listener(GossipListener listener) {
		return listeners(() -> List.of(listener));
	}

	/**
	 * Add listeners that are looked up for each event, so that a bean that needs the
	 * service can be one.
	 * @param listeners returns the listeners, on the dispatcher's thread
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
	 * Build a service that is not started.
	 * @return a new service
	 * @throws GossipConfigurationException if a value can never work
	 */
	public GossipClusterService build() {
		return new MulticastGossipClusterService(this.options.check());
	}

}
