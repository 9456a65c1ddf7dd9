package io.macula.gossip.test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.NodeName;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.beam.PhoenixMessage;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.support.conversion.DeferredConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;

/**
 * An in-memory network for tests. Application contexts that have it as a bean run the
 * real cluster services, including announcements, links, failure detection and events,
 * but open no sockets. The test controls when simulated nodes join and leave. Time is
 * simulated and advances only when the test advances it.
 * <p>
 * When a method returns, its effects are complete and the applications' listeners have
 * run. A method waits at most 5 s for this, and does not wait if it is called from a
 * listener or handler. Thread-safe.
 */
public final class GossipTestNetwork implements GossipClusterBuilderCustomizer {

	static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(5);

	private static final long STEP_NANOS = Duration.ofMillis(50).toNanos();

	/**
	 * Time step while there are no simulated nodes. It can be longer because services
	 * schedule their own announcements.
	 */
	private static final long LONG_STEP_NANOS = Duration.ofSeconds(1).toNanos();

	/**
	 * Twice the default time after which a service forgets a node.
	 */
	private static final Duration FORGET_AFTER = Duration.ofMinutes(1);

	/**
	 * Maximum simulated time, in minutes, that {@link #clear()} waits for services to
	 * forget a node.
	 */
	private static final int MAX_CLEAR_MINUTES = 60;

	private static final int MAX_STEPS = 100_000;

	private static final int MAX_NODE_THREADS = 8;

	private static final int FIRST_PORT = 50_000;

	private final Activity activity = new Activity();

	private final Executor worker = this.activity.counting(threads(1));

	private final Executor nodes = this.activity.counting(threads(MAX_NODE_THREADS));

	private final MemoryTime time = new MemoryTime(this.worker);

	private final LinkTable table = new LinkTable(this.worker);

	private final MemoryTransport transport = new MemoryTransport(this, this.activity, this.time);

	private final Map<NodeName, GossipClusterService> services = new ConcurrentHashMap<>();

	private final List<MemoryChannel> channels = new CopyOnWriteArrayList<>();

	/**
	 * Names of the simulated nodes that have joined since the last {@link #clear()}.
	 */
	private final Set<NodeName> joined = ConcurrentHashMap.newKeySet();

	private volatile MessageCodec codec = new MessageCodec(null);

	private final Integrations integrations = new Integrations();

	private final AtomicInteger instances = new AtomicInteger();

	private final AtomicInteger nextPort = new AtomicInteger(FIRST_PORT);

	/**
	 * Use the application's message converter for the messages of simulated nodes.
	 */
	@Autowired
	void useConverter(ObjectProvider<GossipMessageConverter> converter) {
		// The service needs this bean, and the converter may need the service
		this.codec = new MessageCodec(new DeferredConverter(converter::getIfUnique));
	}

	MessageCodec codec() {
		return this.codec;
	}

	@EventListener
	void attach(ContextRefreshedEvent event) {
		this.integrations.attach(event.getApplicationContext());
	}

	Integrations integrations() {
		return this.integrations;
	}

	/**
	 * Configure a service to use this network and to start with its application context.
	 */
	@Override
	public void customize(GossipClusterBuilder builder) {
		builder.transport(this.transport)
			.standalone(false)
			.autoStartup(true)
			.listener(GossipListener.of(this::recordService));
	}

	/**
	 * Add a simulated node without metadata.
	 * @param name the node name, in the form {@code name@host}; a name without a host
	 * gets the loopback address as its host
	 * @return the node
	 */
	public GossipTestNode join(String name) {
		return join(name, Map.of());
	}

	/**
	 * Add a simulated node. The node announces itself, connects to every service and
	 * publishes its metadata. An existing simulated node with the same name leaves first,
	 * as in an application restart.
	 * @param name the node name, in the form {@code name@host}; a name without a host
	 * gets the loopback address as its host
	 * @param metadata the metadata that the node publishes
	 * @return the node
	 */
	public GossipTestNode join(String name, Map<String, String> metadata) {
		return join(name, null, metadata);
	}

	/**
	 * Add a simulated node that publishes an application name.
	 * @param name the node name, in the form {@code name@host}; a name without a host
	 * gets the loopback address as its host
	 * @param application name of the application; {@code null} to publish none
	 * @param metadata the other metadata that the node publishes
	 * @return the node
	 */
	public GossipTestNode join(String name, @Nullable String application, Map<String, String> metadata) {
		NodeName full = NodeName.of((name.indexOf('@') < 0) ? name + "@" + LOOPBACK.getHostAddress() : name);
		GossipTestNode former = node(full);
		if (former != null) {
			former.leave();
		}
		InetAddress address = IpLiteral.parse(full.host());
		GossipTestNode node = new GossipTestNode(this, full, (address != null) ? address : LOOPBACK, application,
				metadata);
		this.joined.add(full);
		this.table.add(node);
		announce(node);
		return node;
	}

	/**
	 * Add a ready instance of a service, such as a mock server of the test. Discovery
	 * clients list it until it leaves or is {@linkplain GossipTestNode#setReady not
	 * ready}.
	 * @param serviceId the service's application name
	 * @param uri its scheme ({@code http} or {@code https}), host and port
	 * @return the node, which counts as being on this machine and so is trusted
	 * @throws IllegalArgumentException if the URI lacks the scheme or the host
	 */
	public GossipTestNode addInstance(String serviceId, URI uri) {
		boolean secure = "https".equals(uri.getScheme());
		if (uri.getHost() == null || !(secure || "http".equals(uri.getScheme()))) {
			throw new IllegalArgumentException("'%s' is not an address such as http://localhost:8080".formatted(uri));
		}
		int defaultPort = secure ? 443 : 80;
		return join("instance-" + this.instances.incrementAndGet(), serviceId,
				Map.of(ServiceMetadata.HTTP_SCHEME, uri.getScheme(), ServiceMetadata.HTTP_HOST, uri.getHost(),
						ServiceMetadata.HTTP_PORT,
						String.valueOf((uri.getPort() != -1) ? uri.getPort() : defaultPort)));
	}

	/**
	 * Return the cluster events that the application has published since it started or
	 * the network was {@link #clear() cleared}, whatever their target. An event that
	 * waits for a commit is not included yet.
	 * @return a copy, in order
	 */
	public List<Object> publishedEvents() {
		return this.integrations.published();
	}

	/**
	 * Deliver a Phoenix.PubSub broadcast to the application's listeners, and wait for
	 * them.
	 * @param topic the topic
	 * @param event the tag or channel event, or {@code null} for none
	 * @param payload the payload, such as a map, a record or a {@code Term}
	 * @throws IllegalStateException if no PubSub is configured
	 */
	public void deliverPhoenixBroadcast(String topic, @Nullable String event, @Nullable Object payload) {
		this.integrations.deliver(new PhoenixMessage<>(topic, event, payload));
	}

	/**
	 * Return what the application has broadcast with Phoenix.PubSub.
	 * @return the broadcasts, in order, with their original payloads
	 */
	public List<PhoenixMessage<Object>> phoenixBroadcasts() {
		return this.integrations.phoenixBroadcasts();
	}

	/**
	 * Make the application the leader, which on this network it otherwise never is. Its
	 * listeners have run when this method returns. Of several applications that share the
	 * network, the first becomes the leader.
	 * @throws IllegalStateException if {@code macula.gossip.leader.enabled} is not set
	 */
	public void grantLeadership() {
		this.integrations.grantLeadership();
	}

	/**
	 * End the application's leadership, as {@link #clear()} also does. Its listeners have
	 * run when this method returns.
	 */
	public void revokeLeadership() {
		this.integrations.revokeLeadership();
	}

	/**
	 * Make all simulated nodes leave, and advance time until the services have removed
	 * them from their node lists. Then forget the published events and broadcasts.
	 */
	public void clear() {
		try {
			this.integrations.revokeLeadership();
			removeNodes();
		}
		finally {
			// Last, because the application's listeners may have published meanwhile
			this.integrations.clearRecordings();
		}
	}

	private void removeNodes() {
		this.table.nodes().forEach(GossipTestNode::leave);
		Set<NodeName> gone = Set.copyOf(this.joined);
		this.joined.removeAll(gone);
		for (int minutes = 0; minutes < MAX_CLEAR_MINUTES && gone.stream().anyMatch(this::isRemembered); minutes++) {
			advance(FORGET_AFTER);
		}
	}

	/**
	 * Return whether any service still lists a node that has left the network.
	 */
	private boolean isRemembered(NodeName name) {
		return node(name) == null && this.services.values()
			.stream()
			.flatMap((service) -> service.getNodes().stream())
			.anyMatch((known) -> known.name().equals(name));
	}

	/**
	 * Advance the simulated time. Simulated nodes that are not silent announce
	 * themselves, and the services run the tasks that become due.
	 * @param time the amount of time to advance
	 */
	public void advance(Duration time) {
		settle();
		long end = this.time.nanoTime() + time.toNanos();
		while (this.time.nanoTime() - end < 0) {
			long longest = this.table.nodes().isEmpty() ? LONG_STEP_NANOS : STEP_NANOS;
			step(Math.min(longest, end - this.time.nanoTime()));
		}
	}

	LinkTable table() {
		return this.table;
	}

	Executor nodes() {
		return this.nodes;
	}

	MemoryChannel open(InetSocketAddress group, AnnouncementFormat format) {
		MemoryChannel channel = new MemoryChannel(this, group, format,
				new InetSocketAddress(LOOPBACK, this.nextPort.incrementAndGet()));
		this.channels.add(channel);
		return channel;
	}

	void remove(MemoryChannel channel) {
		this.channels.remove(channel);
	}

	void leave(GossipTestNode node) {
		boolean linked = !this.table.peers(node).isEmpty();
		this.table.remove(node, "the node left the cluster");
		// A linked node needs no leave message: closing its links reports it as down
		if (!linked) {
			this.channels.forEach((channel) -> channel.announceLeave(node.name(), node.address()));
		}
		settle();
	}

	void announce(GossipTestNode node) {
		this.channels.forEach((channel) -> channel.announce(node.name(), node.address()));
		settle();
	}

	/**
	 * Deliver a service's datagram to every channel that matches the destination,
	 * including the sender's.
	 */
	void deliver(MemoryChannel from, InetSocketAddress destination, byte[] datagram) {
		for (MemoryChannel to : this.channels) {
			if (destination.equals(to.group())) {
				to.enqueue(datagram, from, Arrival.GROUP);
			}
			else if (destination.equals(to.source())) {
				to.enqueue(datagram, from, Arrival.ANSWER);
			}
		}
	}

	/**
	 * Advance the simulated time until the condition holds or the step limit is reached.
	 */
	void advanceUntil(BooleanSupplier condition) {
		for (int i = 0; i < MAX_STEPS && !condition.getAsBoolean() && !this.activity.isWithin(); i++) {
			step(STEP_NANOS);
		}
	}

	/**
	 * Wait until all pending work is complete. Returns immediately on a thread that runs
	 * such work, which would otherwise wait for itself.
	 */
	void settle() {
		if (this.activity.isWithin()) {
			return;
		}
		long deadline = System.nanoTime() + SETTLE_TIMEOUT.toNanos();
		try {
			long count;
			do {
				count = this.activity.count();
				this.integrations.flush();
				for (MemoryChannel channel : this.channels) {
					channel.flush(deadline);
				}
				this.activity.awaitIdle(deadline);
			}
			while (count != this.activity.count() && System.nanoTime() - deadline < 0);
			this.integrations.awaitIdle();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void step(long nanos) {
		this.time.advance(nanos);
		for (GossipTestNode node : this.table.nodes()) {
			if (!node.isSilent()) {
				this.channels.forEach((channel) -> channel.announce(node.name(), node.address()));
			}
		}
		settle();
		this.time.runDue();
		settle();
	}

	private void recordService(GossipEvent event) {
		NodeName name = event.getSource().getNodeName();
		if (name != null) {
			this.services.put(name, event.getSource());
		}
	}

	/**
	 * Return the service with the given node name, or {@code null} if it has not
	 * published an event yet.
	 */
	@Nullable GossipClusterService service(NodeName name) {
		return this.services.get(name);
	}

	private @Nullable GossipTestNode node(NodeName name) {
		return this.table.nodes().stream().filter((node) -> node.name().equals(name)).findFirst().orElse(null);
	}

	/**
	 * Create an executor whose threads exit when idle, so that the network does not need
	 * to be closed.
	 */
	private static Executor threads(int maxThreads) {
		ThreadPoolExecutor executor = new OwnedThreads().pool("gossip-test-network", maxThreads);
		executor.setKeepAliveTime(1, TimeUnit.SECONDS);
		return executor;
	}

}
