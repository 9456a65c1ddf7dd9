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
 * membership and resource use. The nodes have default settings. The flood is as fast as
 * one core can send.
 */
final class FloodScenario implements AutoCloseable {

	/**
	 * How long each kind of flood lasts.
	 */
	private static final Duration LENGTH = Duration.ofSeconds(Integer.getInteger("gossip.flood.seconds", 1));

	/**
	 * Maximum join time. Long runs have the machine to themselves and assert the promised
	 * second. Short runs may share it, and allow for TCP retrying a dropped connection
	 * attempt after one and three seconds.
	 */
	private static final Duration UP_WITHIN = Duration.ofSeconds((LENGTH.toSeconds() < 60) ? 4 : 1);

	/**
	 * Maximum join time when announcements may be lost: six intervals. If a busy machine
	 * drops half of all datagrams, two nodes receive nothing from each other in one
	 * interval out of four.
	 */
	private static final Duration HEARD_WITHIN = Duration.ofSeconds(9);

	/**
	 * Maximum time to detect that a node has left in heartbeat mode, where a flood can
	 * drop its leave message. Detection takes up to 53.4 s if the node has timed out
	 * before and is treated as slow (see {@code OverloadTests}).
	 */
	private static final Duration GONE_WITHIN = Duration.ofSeconds(56);

	private static final Duration TOLD_WITHIN = Duration.ofSeconds(8);

	private static final Duration BETWEEN_NEWCOMERS = Duration.ofSeconds(5);

	/**
	 * Delay before rejoining. For half an interval after a leave message, the node's
	 * announcements are ignored as stale.
	 */
	private static final Duration SINCE_FAREWELL = Duration.ofMillis(800);

	private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

	/**
	 * Maximum time to release resources. Nodes keep dialling fake names until those
	 * expire, 30 s after their last announcement.
	 */
	private static final Duration BACK_WITHIN = Duration.ofSeconds(45);

	private static final long MEGABYTE = 1024 * 1024;

	/**
	 * Maximum heap growth of all nodes together. Their tables may hold thousands of
	 * names.
	 */
	private static final long MOST_HEAP = 64 * MEGABYTE;

	private static final long MOST_HEAP_LEFT = 32 * MEGABYTE;

	/**
	 * Maximum heap that the five nodes keep once the fake names have expired. Their
	 * announcement caches take 14 MB when full, with 8,192 entries each. The other
	 * bounded tables, such as answered nonces and multicast senders, take about 6 MB.
	 */
	private static final long MOST_HEAP_KEPT = 24 * MEGABYTE;

	/**
	 * Thread limit per node: 64 handshakes, 16 dials and the permanent threads.
	 */
	private static final int MOST_THREADS_EACH = 100;

	/**
	 * Limit on additional descriptors: 64 handshakes and 16 dials per node, plus the
	 * connections that the one embedded EPMD allows.
	 */
	private static final int MOST_DESCRIPTORS = 6 * 100 + 256 + 1024;

	/**
	 * Log rate limit for all nodes together, with an initial burst of this size per node.
	 * In heartbeat mode the limit is per node, because each logs fake names as up.
	 */
	private static final int LINES_A_SECOND = 2;

	/**
	 * Additional log lines allowed per node. Its scheduler logs queued warnings later, so
	 * those of the previous flood may appear during this one.
	 */
	private static final int QUEUED_LINES = 2;

	/**
	 * The tarpit's names register with the embedded EPMD, which has a log limit of its
	 * own.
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

	private final Duration joinsWithout;

	private final ChildProcess flood;

	/**
	 * Resource use before the first flood.
	 */
	private final Use before;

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
		await(Duration.ofSeconds(20)).until(() -> isWhole(this.nodes));
		this.newcomer = node("newcomer@127.0.0.1", UnaryOperator.identity());
		// Warm up, so that one-time costs such as class loading are not measured
		comeAndGo();
		this.joinsWithout = comeAndGo();
		String names = this.nodes.stream().map((node) -> node.getNodeName().value()).collect(Collectors.joining(","));
		this.flood = new ChildProcess(
				ChildProcess.java("-XX:+UseSerialGC", "-Xmx64m", Flood.class.getName(), "" + this.cluster.port(),
						"" + this.cluster.epmdPort(), FloodTests.SECRET, FloodTests.COOKIE, names, linkPorts()));
		this.before = Use.afterCollection();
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
	String survives(Flood.Kind kind) throws Exception {
		this.recorder.events.clear();
		Use before = Use.afterCollection().with(this.before);
		this.log.begin();
		long began = System.nanoTime();
		this.flood.writeLine(kind.name());
		this.flood.awaitLine((line) -> line.equals("begun"));
		List<Duration> joins = new ArrayList<>();
		Use most = before;
		long nextJoin = System.nanoTime();
		while (System.nanoTime() - began < LENGTH.toNanos() || joins.isEmpty()) {
			if (System.nanoTime() - nextJoin >= 0) {
				joins.add(comeAndGo());
				nextJoin = System.nanoTime() + BETWEEN_NEWCOMERS.toNanos();
			}
			most = most.or(Use.now());
			assertThat(isWhole(this.nodes)).as("%s: each has each other one", kind).isTrue();
			LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
		}
		most = most.or(Use.afterCollection());
		this.flood.writeLine("end");
		String sent = this.flood.awaitLine((line) -> line.startsWith("sent "));
		double seconds = (System.nanoTime() - began) / 1e9;
		int lines = this.log.count();
		System.out.printf(
				"%s: %s in %.1f s, newcomers up within %s, without it %s, at most %s, before %s, %d lines added to the log%n",
				kind, sent, seconds, joins, this.joinsWithout, most, before, lines);
		Duration limit = (kind == Flood.Kind.TARPIT || this.mode == ConnectionMode.HEARTBEAT) ? HEARD_WITHIN
				: UP_WITHIN;
		assertThat(joins).as("%s: time until a newcomer is up", kind).allMatch((time) -> time.compareTo(limit) < 0);
		assertThat(most.heap() - before.heap()).as("%s: bytes of heap in the flood", kind).isLessThan(MOST_HEAP);
		assertThat(most.threads() - before.threads()).as("%s: threads in the flood", kind)
			.isLessThan(MOST_THREADS_EACH * (this.nodes.size() + 1));
		assertThat(most.descriptors() - before.descriptors()).as("%s: descriptors in the flood", kind)
			.isLessThan(MOST_DESCRIPTORS);
		int mostLines = (this.mode == ConnectionMode.HEARTBEAT) ? (this.nodes.size() + 1) * (int) (seconds + 1)
				: Math.max(this.nodes.size() + 1, (int) seconds);
		int otherLines = QUEUED_LINES * this.nodes.size() + ((kind == Flood.Kind.TARPIT) ? EPMD_LINES : 0);
		assertThat(lines).as("%s: lines that it adds to the log in %.1f s", kind, seconds)
			.isLessThanOrEqualTo(LINES_A_SECOND * mostLines + otherLines);
		assertThat(Use.afterCollection().heap() - before.heap()).as("%s: bytes of heap after it", kind)
			.isLessThan(MOST_HEAP_LEFT);
		String newcomerIsDown = "NodeDownEvent newcomer@127.0.0.1 "
				+ ((this.mode == ConnectionMode.HEARTBEAT) ? "(LEFT|SILENT)" : "LINK_CLOSED");
		// Events lag behind the table, because they queue behind those for fake names
		await(TOLD_WITHIN).untilAsserted(() -> assertThat(downs()).as("%s: what listeners were told", kind)
			.hasSize(joins.size() * this.nodes.size())
			.allMatch((event) -> event.matches(newcomerIsDown)));
		return sent;
	}

	/**
	 * Assert that the heap, threads and descriptors used during the floods are released.
	 * Idle threads exit after five seconds.
	 */
	void gaveAllBack() {
		await(BACK_WITHIN).untilAsserted(() -> {
			assertThat(Use.afterCollection().heap() - this.before.heap()).as("bytes of heap after it")
				.isLessThan(MOST_HEAP_KEPT);
			assertThat(Use.now().threads()).as("threads after it").isLessThanOrEqualTo(this.before.threads() + 8);
			assertThat(Use.now().descriptors()).as("descriptors after it")
				.isLessThanOrEqualTo(this.before.descriptors() + 8);
		});
	}

	private List<String> downs() {
		return this.recorder.events.stream().filter((event) -> event.startsWith("NodeDown")).toList();
	}

	/**
	 * Record an event. Discovery events are skipped, as are events for fake names in
	 * heartbeat mode: they grow with the flood and would inflate the measured heap.
	 */
	private void record(GossipEvent event) {
		boolean stranger = event.getNode().name().value().startsWith(Flood.STRANGER);
		if (!(event instanceof NodeDiscoveredEvent) && !(stranger && this.mode == ConnectionMode.HEARTBEAT)) {
			this.recorder.onEvent(event);
		}
	}

	/**
	 * Start another node, and stop it once the cluster is a full mesh.
	 * @return the time that the node took to join
	 */
	private Duration comeAndGo() {
		List<GossipClusterService> all = new ArrayList<>(this.nodes);
		all.add(this.newcomer);
		if (this.mode == ConnectionMode.HEARTBEAT) {
			LockSupport.parkNanos(SINCE_FAREWELL.toNanos());
		}
		long began = System.nanoTime();
		this.newcomer.start();
		await(Duration.ofSeconds(15)).until(() -> isWhole(all));
		Duration took = Duration.ofNanos(System.nanoTime() - began);
		this.newcomer.stop();
		boolean mayBeUnheard = this.mode == ConnectionMode.HEARTBEAT && this.flood != null;
		await(mayBeUnheard ? GONE_WITHIN : Duration.ofSeconds(5)).until(() -> isWhole(this.nodes));
		return took;
	}

	private boolean isWhole(List<GossipClusterService> nodes) {
		// In heartbeat mode, every name that the flood announces counts as connected
		return TestCluster.isFullMesh(nodes,
				(name) -> this.mode == ConnectionMode.HEARTBEAT && name.value().startsWith(Flood.STRANGER));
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
	private record Use(long heap, int threads, long descriptors) {

		static Use now() {
			return new Use(0, ManagementFactory.getThreadMXBean().getThreadCount(),
					SYSTEM.getOpenFileDescriptorCount());
		}

		static Use afterCollection() {
			System.gc();
			Use now = now();
			return new Use(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(), now.threads,
					now.descriptors);
		}

		/**
		 * Return a copy with the thread and descriptor counts of another sample.
		 */
		Use with(Use other) {
			return new Use(this.heap, other.threads, other.descriptors);
		}

		Use or(Use other) {
			return new Use(Math.max(this.heap, other.heap), Math.max(this.threads, other.threads),
					Math.max(this.descriptors, other.descriptors));
		}

		@Override
		public String toString() {
			return "%.1f MB of heap, %d threads and %d descriptors".formatted(this.heap / (double) MEGABYTE,
					this.threads, this.descriptors);
		}

	}

}
