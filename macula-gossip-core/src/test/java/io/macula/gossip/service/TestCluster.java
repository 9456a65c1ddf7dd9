package io.macula.gossip.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Cookies;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.node.DistributionNode;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Nodes of one cluster in this process, on the loopback interface. Each cluster has its
 * own gossip port and EPMD port.
 */
final class TestCluster implements AutoCloseable {

	static final Duration INTERVAL = Duration.ofMillis(100);

	static final String COOKIE = "cookie";

	private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final List<GossipClusterService> services = new ArrayList<>();

	TestCluster() {
		this.scheduler.setThreadNamePrefix("test-gossip-");
		this.scheduler.initialize();
	}

	int port() {
		return this.port;
	}

	int epmdPort() {
		return this.epmdPort;
	}

	GossipClusterService node(String name) {
		return node(name, (builder) -> builder);
	}

	GossipClusterService node(String name, UnaryOperator<GossipClusterBuilder> settings) {
		return node(name, this.scheduler, settings);
	}

	GossipClusterService node(String name, TaskScheduler scheduler, UnaryOperator<GossipClusterBuilder> settings) {
		GossipClusterBuilder builder = new GossipClusterBuilder(scheduler).nodeName(name)
			.port(this.port)
			.ttl(0)
			.connectionMode(ConnectionMode.HEARTBEAT)
			.interval(INTERVAL)
			.interfaces(Loopback.INTERFACES)
			.links((links) -> links.setEpmdPort(this.epmdPort));
		GossipClusterService service = settings.apply(builder).build();
		this.services.add(service);
		return service;
	}

	GossipClusterService linkedNode(String name) {
		return linkedNode(name, UnaryOperator.identity());
	}

	/**
	 * Create a node that uses distribution links. The settings can override the cookie.
	 */
	GossipClusterService linkedNode(String name, UnaryOperator<GossipClusterBuilder> settings) {
		return node(name, (builder) -> settings.apply(linked(builder)));
	}

	/**
	 * Enable distribution links with {@link #COOKIE}.
	 */
	static GossipClusterBuilder linked(GossipClusterBuilder builder) {
		return builder.connectionMode(ConnectionMode.DISTRIBUTION).links((links) -> links.setCookie(COOKIE));
	}

	/**
	 * Create a distribution node that can link to this cluster but does not gossip. The
	 * caller starts and closes it.
	 */
	DistributionNode distributionNode(NodeName name) {
		LinkSettings links = new LinkSettings();
		links.setEpmdPort(this.epmdPort);
		return new DistributionNode(new DistributionSettings(name, new Cookies(List.of(Cookie.of(COOKIE)), List.of()),
				links, DistributionLimits.defaults(), Runnable::run, false, ListeningScope.everywhere(), null,
				LinkEncryption.NONE), new IndifferentListener());
	}

	/**
	 * Start all nodes created so far, and wait up to ten seconds for a full mesh.
	 */
	void startAndAwaitFullMesh() {
		this.services.forEach(GossipClusterService::start);
		Awaitility.await("full mesh")
			.pollInterval(Duration.ofMillis(10))
			.until(() -> isFullMesh(this.services, (name) -> false));
	}

	/**
	 * Return whether each node is connected to exactly the other nodes.
	 * @param ignored matches additional names that a node may be connected to
	 */
	static boolean isFullMesh(List<GossipClusterService> nodes, Predicate<NodeName> ignored) {
		Set<NodeName> names = nodes.stream().map(GossipClusterService::getNodeName).collect(Collectors.toSet());
		return nodes.stream().allMatch((node) -> {
			Set<NodeName> seen = new HashSet<>(node.getConnected());
			seen.add(node.getNodeName());
			seen.removeIf(ignored);
			return seen.equals(names);
		});
	}

	@Override
	public void close() {
		this.services.forEach(GossipClusterService::stop);
		this.scheduler.shutdown();
	}

	/**
	 * Remembers events as text, such as {@code NodeUpEvent a@h}.
	 */
	static final class Recorder implements GossipListener {

		final List<String> events = new CopyOnWriteArrayList<>();

		@Override
		public void onEvent(GossipEvent event) {
			String reason = (event instanceof NodeDownEvent down) ? " " + down.getReason() : "";
			this.events.add(event.getClass().getSimpleName() + " " + event.getNode().name() + reason);
		}

	}

}
