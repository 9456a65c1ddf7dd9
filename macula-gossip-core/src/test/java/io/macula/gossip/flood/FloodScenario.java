package io.macula.gossip.flood;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import com.sun.management.UnixOperatingSystemMXBean;
import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDiscoveredEvent;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Flood;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Floods five nodes of a {@link TestCluster} from another process, and checks their
 * membership and resource use. The nodes have default settings. The flooding process
 * sends as fast as one CPU core allows.
 */
final class FloodScenario implements AutoCloseable {

	/**
	 * How long each kind of flood lasts.
	 */
	private static final Duration LENGTH = Duration.ofSeconds(Integer.getInteger("gossip.flood.seconds", 1));

	/**
	 * Maximum time for a new node to join during a flood. The documented limit is one
	 * second. That limit is enforced only for floods of a minute or more, which are meant
	 * to run on an idle machine. Shorter floods may run on a busy machine, so they allow
	 * four seconds. That is enough for TCP to retry a connection attempt twice.
	 */
	private static final Duration UP_WITHIN = Duration.ofSeconds((LENGTH.toSeconds() < 60) ? 4 : 1);

	/**
	 * Maximum time for a new node to join when announcements may be lost. A busy machine
	 * may drop half of all datagrams, so the limit allows six announcement intervals.
	 */
	private static final Duration UP_DESPITE_LOSS_WITHIN = Duration.ofSeconds(9);

	/**
	 * Maximum time to detect that a node has left in heartbeat mode. A flood can cause
	 * the leave message to be lost, so the node has to time out. That takes up to 53.4 s
	 * if earlier losses have extended the node's timeout (see {@code OverloadTests}).
	 */
	private static final Duration DOWN_WITHIN = Duration.ofSeconds(56);

	private static final Duration EVENTS_DELIVERED_WITHIN = Duration.ofSeconds(8);

	private static final Duration BETWEEN_NEWCOMERS = Duration.ofSeconds(5);

	/**
	 * Delay before a stopped node is started again. After a node's leave message, the
	 * other nodes ignore its announcements for half an announcement interval.
	 */
	private static final Duration REJOIN_DELAY = Duration.ofMillis(800);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

	/**
	 * Maximum time for the nodes to release their resources after a flood. It must exceed
	 * 30 s, because the nodes keep dialling the flood's fake nodes for that long.
	 */
	private static final Duration RELEASED_WITHIN = Duration.ofSeconds(45);

	private static final long MEGABYTE = 1024 * 1024;

	/**
	 * Maximum heap growth of all nodes together. Their member tables may hold thousands
	 * of fake node names.
	 */
	private static final long MAX_HEAP_GROWTH = 64 * MEGABYTE;

	private static final long MAX_HEAP_AFTER_FLOOD = 32 * MEGABYTE;

	/**
	 * Maximum heap growth that may remain after the five nodes have forgotten the flood's
	 * fake nodes. The limit allows 14 MB for full announcement caches, and about 6 MB for
	 * other fixed-size tables. The rest is a margin.
	 */
	private static final long MAX_HEAP_RETAINED = 24 * MEGABYTE;

	/**
	 * Maximum number of threads per node. It allows for 64 handshake threads, 16 dial
	 * threads and the threads that always run.
	 */
	private static final int MAX_THREADS_PER_NODE = 100;

	/**
	 * Maximum number of additional file descriptors during a flood. It covers 64
	 * handshakes and 16 dials per node, plus the connection limit of the embedded EPMD.
	 */
	private static final int MAX_DESCRIPTORS = 6 * 100 + 256 + 1024;

	/**
	 * Maximum number of log lines per second during a flood. In heartbeat mode, this
	 * limit is per node, because every node logs the flood's fake nodes as up. In
	 * distribution mode, this limit is for the whole cluster. Two lines per node are
	 * always allowed, however short the flood is.
	 */
	private static final int LINES_PER_SECOND = 2;

	/**
	 * Additional log lines allowed per node. A node queues its warnings and logs them
	 * later, so warnings about the previous flood may appear during the current flood.
	 */
	private static final int QUEUED_LINES = 2;

	/**
	 * Additional log lines allowed for the embedded EPMD server during a {@code TARPIT}
	 * flood. That flood registers fake nodes with the server. The server's log lines are
	 * rate-limited separately from the nodes' log lines.
	 */
	private static final int EPMD_LINES = 10;

	private static final UnixOperatingSystemMXBean SYSTEM = ManagementFactory
		.getPlatformMXBean(UnixOperatingSystemMXBean.class);

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final LoggedLines log = new LoggedLines();

	private final List<GossipClusterService> nodes = new ArrayList<>();

	private final ConnectionMode mode;

	private final UnaryOperator<GossipClusterBuilder> settings;

	private final GossipClusterService newcomer;

	private final Duration baselineJoinTime;

	private final ChildProcess flood;

	/**
	 * Resource use before the first flood.
	 */
	private final ResourceUse before;

	/**
	 * Start the nodes and wait for a full mesh.
	 * @param mode the connection mode
	 * @param settings overrides of the default settings
	 */
	FloodScenario(ConnectionMode mode, UnaryOperator<GossipClusterBuilder> settings) throws Exception {
		this.mode = mode;
		this.settings = settings;
		for (String name : List.of("a", "b", "c", "d", "e")) {
			this.nodes.add(node(name + "@127.0.0.1", (builder) -> builder.listener(GossipListener.of(this::record))));
		}
		this.nodes.forEach(GossipClusterService::start);
		await(Duration.ofSeconds(20)).until(() -> isFullMesh(this.nodes));
		this.newcomer = node("newcomer@127.0.0.1", UnaryOperator.identity());
		// Warm up, so that one-time costs such as class loading are not measured
		joinAndLeave();
		this.baselineJoinTime = joinAndLeave();
		String names = this.nodes.stream().map((node) -> node.getNodeName().value()).collect(Collectors.joining(","));
		this.flood = new ChildProcess(
				ChildProcess.java("-XX:+UseSerialGC", "-Xmx64m", Flood.class.getName(), "" + this.cluster.port(),
						"" + this.cluster.epmdPort(), FloodIT.SECRET, FloodIT.COOKIE, names, linkPorts()));
		this.before = ResourceUse.afterCollection();
	}

	private String linkPorts() throws Exception {
		if (this.mode == ConnectionMode.HEARTBEAT) {
			return "0";
		}
		List<String> ports = new ArrayList<>();
		try (WireScript script = new WireScript(this.cluster.epmdPort())) {
			for (GossipClusterService node : this.nodes) {
				ports.add(String.valueOf(script.portOf(node.getNodeName().localPart())));
			}
		}
		return String.join(",", ports);
	}

	/**
	 * Flood the nodes while another node joins and leaves. Assert that membership is
	 * stable and that resource use and logging are bounded.
	 * @return the flood process's summary of what it sent
	 */
	String assertSurvives(Flood.Kind kind) throws Exception {
		this.recorder.events.clear();
		ResourceUse before = ResourceUse.afterCollection().with(this.before);
		this.log.begin();
		long began = System.nanoTime();
		this.flood.writeLine(kind.name());
		this.flood.awaitLine((line) -> line.equals("begun"));
		List<Duration> joins = new ArrayList<>();
		ResourceUse peak = before;
		long nextJoin = System.nanoTime();
		while (System.nanoTime() - began < LENGTH.toNanos() || joins.isEmpty()) {
			if (System.nanoTime() - nextJoin >= 0) {
				joins.add(joinAndLeave());
				nextJoin = System.nanoTime() + BETWEEN_NEWCOMERS.toNanos();
			}
			peak = peak.peakWith(ResourceUse.now());
			assertThat(isFullMesh(this.nodes)).as("%s flood: every node stays connected to all other nodes", kind)
				.isTrue();
			LockSupport.parkNanos(POLL_INTERVAL.toNanos());
		}
		peak = peak.peakWith(ResourceUse.afterCollection());
		this.flood.writeLine("end");
		String sent = this.flood.awaitLine((line) -> line.startsWith("sent "));
		double seconds = (System.nanoTime() - began) / 1e9;
		int lines = this.log.count();
		System.out.printf(
				"%s: %s in %.1f s, newcomers up within %s, without it %s, at most %s, before %s, %d lines added to the log%n",
				kind, sent, seconds, joins, this.baselineJoinTime, peak, before, lines);
		Duration limit = (kind == Flood.Kind.TARPIT || this.mode == ConnectionMode.HEARTBEAT) ? UP_DESPITE_LOSS_WITHIN
				: UP_WITHIN;
		assertThat(joins).as("%s flood: time until a new node is up", kind)
			.allMatch((time) -> time.compareTo(limit) < 0);
		assertThat(peak.heap() - before.heap()).as("%s flood: peak heap growth in bytes", kind)
			.isLessThan(MAX_HEAP_GROWTH);
		assertThat(peak.threads() - before.threads()).as("%s flood: peak number of additional threads", kind)
			.isLessThan(MAX_THREADS_PER_NODE * (this.nodes.size() + 1));
		assertThat(peak.descriptors() - before.descriptors())
			.as("%s flood: peak number of additional file descriptors", kind)
			.isLessThan(MAX_DESCRIPTORS);
		int maxLines = (this.mode == ConnectionMode.HEARTBEAT) ? (this.nodes.size() + 1) * (int) (seconds + 1)
				: Math.max(this.nodes.size() + 1, (int) seconds);
		int otherLines = QUEUED_LINES * this.nodes.size() + ((kind == Flood.Kind.TARPIT) ? EPMD_LINES : 0);
		assertThat(lines).as("%s flood: log lines that the flood caused in %.1f s", kind, seconds)
			.isLessThanOrEqualTo(LINES_PER_SECOND * maxLines + otherLines);
		assertThat(ResourceUse.afterCollection().heap() - before.heap())
			.as("%s flood: heap growth in bytes after the flood", kind)
			.isLessThan(MAX_HEAP_AFTER_FLOOD);
		String newcomerIsDown = "NodeDownEvent newcomer@127.0.0.1 "
				+ ((this.mode == ConnectionMode.HEARTBEAT) ? "(LEFT|SILENT)" : "LINK_CLOSED");
		// Wait for the down events. They can reach the listeners late, because they are
		// queued behind the events about fake nodes.
		await(EVENTS_DELIVERED_WITHIN)
			.untilAsserted(() -> assertThat(downs()).as("%s flood: down events that listeners received", kind)
				.hasSize(joins.size() * this.nodes.size())
				.allMatch((event) -> event.matches(newcomerIsDown)));
		return sent;
	}

	/**
	 * Assert that the heap, threads and descriptors used during the floods are released.
	 * This method waits, because idle threads exit only after five seconds.
	 */
	void assertResourcesReleased() {
		await(RELEASED_WITHIN).untilAsserted(() -> {
			assertThat(ResourceUse.afterCollection().heap() - this.before.heap())
				.as("heap growth in bytes after all floods")
				.isLessThan(MAX_HEAP_RETAINED);
			assertThat(ResourceUse.now().threads()).as("number of live threads after all floods have ended")
				.isLessThanOrEqualTo(this.before.threads() + 8);
			assertThat(ResourceUse.now().descriptors())
				.as("number of open file descriptors after all floods have ended")
				.isLessThanOrEqualTo(this.before.descriptors() + 8);
		});
	}

	private List<String> downs() {
		return this.recorder.events.stream().filter((event) -> event.startsWith("NodeDown")).toList();
	}

	/**
	 * Record an event for later assertions. Skip every {@link NodeDiscoveredEvent} and,
	 * in heartbeat mode, every event about a fake node. A flood causes so many such
	 * events that storing them would distort the heap measurement.
	 */
	private void record(GossipEvent event) {
		boolean fakeName = event.getNode().name().value().startsWith(Flood.FAKE_NAME_PREFIX);
		if (!(event instanceof NodeDiscoveredEvent) && !(fakeName && this.mode == ConnectionMode.HEARTBEAT)) {
			this.recorder.onEvent(event);
		}
	}

	/**
	 * Start another node, and stop it once the cluster is a full mesh.
	 * @return the time that the node took to join
	 */
	private Duration joinAndLeave() {
		List<GossipClusterService> all = new ArrayList<>(this.nodes);
		all.add(this.newcomer);
		if (this.mode == ConnectionMode.HEARTBEAT) {
			LockSupport.parkNanos(REJOIN_DELAY.toNanos());
		}
		long began = System.nanoTime();
		this.newcomer.start();
		await(Duration.ofSeconds(15)).until(() -> isFullMesh(all));
		Duration took = Duration.ofNanos(System.nanoTime() - began);
		this.newcomer.stop();
		boolean leaveMayBeLost = this.mode == ConnectionMode.HEARTBEAT && this.flood != null;
		await(leaveMayBeLost ? DOWN_WITHIN : Duration.ofSeconds(5)).until(() -> isFullMesh(this.nodes));
		return took;
	}

	private boolean isFullMesh(List<GossipClusterService> nodes) {
		// Ignore the flood's fake names in heartbeat mode, where every announced name
		// counts as connected
		return TestCluster.isFullMesh(nodes,
				(name) -> this.mode == ConnectionMode.HEARTBEAT && name.value().startsWith(Flood.FAKE_NAME_PREFIX));
	}

	private GossipClusterService node(String name, UnaryOperator<GossipClusterBuilder> listening) {
		return this.cluster.node(name, (builder) -> this.settings
			.apply(listening.apply(builder.connectionMode(this.mode).interval(Duration.ofMillis(1500)))));
	}

	private static ConditionFactory await(Duration limit) {
		return Awaitility.await().atMost(limit).pollInterval(Duration.ofMillis(5));
	}

	@Override
	public void close() {
		if (this.flood != null) {
			this.flood.close();
		}
		this.cluster.close();
		this.log.end();
	}

	/**
	 * The resource use of this process.
	 *
	 * @param heap the used heap in bytes
	 * @param threads the number of threads
	 * @param descriptors the number of open files and sockets
	 */
	private record ResourceUse(long heap, int threads, long descriptors) {

		static ResourceUse now() {
			return new ResourceUse(0, ManagementFactory.getThreadMXBean().getThreadCount(),
					SYSTEM.getOpenFileDescriptorCount());
		}

		static ResourceUse afterCollection() {
			System.gc();
			ResourceUse now = now();
			return new ResourceUse(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(), now.threads,
					now.descriptors);
		}

		/**
		 * Return a copy with the thread and descriptor counts of another sample.
		 */
		ResourceUse with(ResourceUse other) {
			return new ResourceUse(this.heap, other.threads, other.descriptors);
		}

		ResourceUse peakWith(ResourceUse other) {
			return new ResourceUse(Math.max(this.heap, other.heap), Math.max(this.threads, other.threads),
					Math.max(this.descriptors, other.descriptors));
		}

		@Override
		public String toString() {
			return "%.1f MB of heap, %d threads and %d descriptors".formatted(this.heap / (double) MEGABYTE,
					this.threads, this.descriptors);
		}

	}

}
