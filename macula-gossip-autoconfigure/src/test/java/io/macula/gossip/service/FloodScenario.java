package io.macula.gossip.service;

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
	 * A second is promised, and asserted in the long form, which has the machine for
	 * itself; a build may be on one that does other things as well. A connection that the
	 * system drops takes it a second, then three.
	 */
	private static final Duration UP_WITHIN = Duration.ofSeconds((LENGTH.toSeconds() < 60) ? 4 : 1);

	/**
	 * Where a machine that does other things has the nodes lose a half of all datagrams,
	 * a pair of them hears nothing of each other in one of four intervals: six of those.
	 */
	private static final Duration HEARD_WITHIN = Duration.ofSeconds(9);

	/**
	 * Without links a farewell may be lost in a flood: then the node is down for its
	 * silence. That takes up to 53.4 s where it was down so before, and passes for a slow
	 * one ({@code OverloadTests}).
	 */
	private static final Duration GONE_WITHIN = Duration.ofSeconds(56);

	private static final Duration TOLD_WITHIN = Duration.ofSeconds(8);

	private static final Duration BETWEEN_NEWCOMERS = Duration.ofSeconds(5);

	/**
	 * For half an interval what comes from a node that has left is taken for sent before.
	 */
	private static final Duration SINCE_FAREWELL = Duration.ofMillis(800);

	private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

	/**
	 * Names that lead nowhere are connected to until they are forgotten, 30 s after they
	 * were last heard.
	 */
	private static final Duration BACK_WITHIN = Duration.ofSeconds(45);

	private static final long MEGABYTE = 1024 * 1024;

	/**
	 * Of all nodes in this process: their tables may hold thousands of names.
	 */
	private static final long MOST_HEAP = 64 * MEGABYTE;

	private static final long MOST_HEAP_LEFT = 32 * MEGABYTE;

	/**
	 * For each node, 64 handshakes and 16 dials, and what always runs.
	 */
	private static final int MOST_THREADS_EACH = 100;

	/**
	 * For each node, 64 handshakes and 16 dials; of one, what EPMD grants.
	 */
	private static final int MOST_DESCRIPTORS = 6 * 100 + 256 + 1024;

	/**
	 * Of all nodes together, but that each may log as many at once when it begins;
	 * without links, where each tells of strangers that are up, of each node.
	 */
	private static final int LINES_A_SECOND = 2;

	/**
	 * For each node. Its scheduler logs queued warnings later, so those of the previous
	 * flood may appear during this one.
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
	 * What was used before the first flood.
	 */
	private final Use before;

	/**
	 * Start the nodes and wait until each has each other one.
	 * @param mode how they go about it
	 * @param settings what is not as by default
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
		// What is made once, such as classes, is made before anything is counted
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
	 * Flood the nodes, have another one come meanwhile, and assert that all is as it was.
	 * @return what was sent, in words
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
		// Listeners are told later than the table, after what a thousand names led to
		await(TOLD_WITHIN).untilAsserted(() -> assertThat(downs()).as("%s: what listeners were told", kind)
			.hasSize(joins.size() * this.nodes.size())
			.allMatch((event) -> event.matches(newcomerIsDown)));
		return sent;
	}

	/**
	 * Assert that the heap, threads and descriptors of the floods are back. The threads
	 * wait for more to do for five seconds.
	 */
	void gaveAllBack() {
		await(BACK_WITHIN).untilAsserted(() -> {
			// Each node goes on remembering the last announcements, up to 2 MB of them
			assertThat(Use.afterCollection().heap() - this.before.heap()).as("bytes of heap after it")
				.isLessThan(MOST_HEAP_LEFT / 2);
			assertThat(Use.now().threads()).as("threads after it").isLessThanOrEqualTo(this.before.threads() + 8);
			assertThat(Use.now().descriptors()).as("descriptors after it")
				.isLessThanOrEqualTo(this.before.descriptors() + 8);
		});
	}

	private List<String> downs() {
		return this.recorder.events.stream().filter((event) -> event.startsWith("NodeDown")).toList();
	}

	/**
	 * Remember who comes and goes. Who is discovered is forgotten, and strangers without
	 * links, who are up then: there are as many as are sent, and what the test keeps of
	 * them counts as heap of the nodes.
	 */
	private void record(GossipEvent event) {
		boolean stranger = event.getNode().name().value().startsWith(Flood.STRANGER);
		if (!(event instanceof NodeDiscoveredEvent) && !(stranger && this.mode == ConnectionMode.HEARTBEAT)) {
			this.recorder.onEvent(event);
		}
	}

	/**
	 * Start another node, and stop it once all nodes have it and it has all of them.
	 * @return how long that took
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
	 * What this process uses.
	 *
	 * @param heap how many bytes of its heap
	 * @param threads how many threads
	 * @param descriptors how many files and sockets it has open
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
		 * Return the same heap with the threads and descriptors of another time.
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
