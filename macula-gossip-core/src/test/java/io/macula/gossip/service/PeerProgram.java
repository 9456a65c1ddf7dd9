package io.macula.gossip.service;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

import com.sun.management.UnixOperatingSystemMXBean;
import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.GossipNode;
import io.macula.gossip.ListenOn;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.Protocol;
import io.macula.gossip.service.diagnostics.ClusterHealth;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Runs one or more nodes, each with its own cluster name, until standard input ends.
 * Settings are {@code key=value} arguments, with {@code --} between nodes.
 * <p>
 * Reports start with {@code > <ms> <cluster>}, using the machine's monotonic clock. They
 * are {@code ready <name>}, {@code renamed <name>}, {@code up <name>},
 * {@code down <name> <reason> <detail>}, and {@code held-up <ms>} after a stall of more
 * than 200 ms.
 * <p>
 * Commands are read from standard input. {@code status} prints each node's health,
 * problems, counters, interfaces and members, then {@code end}. {@code use} prints heap
 * bytes, threads and descriptors. {@code restart} restarts the nodes. {@code call} calls
 * the first node's peers with a zero timeout. Other input is passed to {@link Hoard}.
 */
public final class PeerProgram implements GossipListener {

	/**
	 * The error that {@link Debugger} injects into this program's threads.
	 */
	static final Error FAULT = new NoClassDefFoundError("thrown by a debugger");

	/**
	 * Name of the handler that counts load messages.
	 */
	static final String LOAD = "load";

	private static final long WATCH_NANOS = Duration.ofMillis(20).toNanos();

	private static final long HELD_UP_NANOS = Duration.ofMillis(200).toNanos();

	private static final Duration LOAD_PERIOD = Duration.ofMillis(20);

	private static final byte[] LOAD_MESSAGE = new byte[1024];

	private final GossipClusterService service;

	private final LongAdder loadReceived = new LongAdder();

	private int loadAtOnce;

	private volatile long metadataNanos;

	private @Nullable NodeName printed;

	private PeerProgram(ThreadPoolTaskScheduler scheduler, List<String> settings) {
		GossipClusterBuilder builder = new GossipClusterBuilder(scheduler).listener(this);
		builder.links((links) -> links.setCookie("cookie"));
		for (String setting : settings) {
			int equals = setting.indexOf('=');
			apply(builder, setting.substring(0, equals), setting.substring(equals + 1));
		}
		this.service = builder.build();
		this.service.getMessenger().register(LOAD, (message) -> {
			this.loadReceived.increment();
			return null;
		});
		if (this.loadAtOnce > 0) {
			scheduler.scheduleWithFixedDelay(this::sendLoad, LOAD_PERIOD);
		}
	}

	/**
	 * Run the nodes until standard input ends, then stop them.
	 * @param args the settings
	 * @throws Exception if standard input fails
	 */
	public static void main(String[] args) throws Exception {
		ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
		scheduler.setDaemon(true);
		scheduler.initialize();
		List<PeerProgram> nodes = new ArrayList<>();
		List<String> all = List.of(args);
		while (!all.isEmpty()) {
			int end = all.contains("--") ? all.indexOf("--") : all.size();
			nodes.add(new PeerProgram(scheduler, all.subList(0, end)));
			all = all.subList(Math.min(end + 1, all.size()), all.size());
		}
		Thread watch = new Thread(() -> watch(nodes.get(0)));
		watch.setDaemon(true);
		watch.start();
		nodes.forEach((node) -> node.service.start());
		nodes.forEach(PeerProgram::printName);
		scheduler.scheduleWithFixedDelay(() -> nodes.forEach(PeerProgram::printName), Duration.ofMillis(20));
		try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
			for (String line = input.readLine(); line != null; line = input.readLine()) {
				obey(line, nodes);
			}
		}
		nodes.forEach((node) -> node.service.stop());
	}

	/**
	 * Report the duration of each stall of this process.
	 */
	private static void watch(PeerProgram node) {
		long before = System.nanoTime();
		while (!Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(WATCH_NANOS);
			long now = System.nanoTime();
			if (now - before > HELD_UP_NANOS) {
				node.print("held-up " + TimeUnit.NANOSECONDS.toMillis(now - before));
			}
			before = now;
		}
	}

	private static void obey(String line, List<PeerProgram> nodes) {
		switch (line) {
			case "status" -> nodes.forEach(PeerProgram::printStatus);
			case "use" -> nodes.get(0).printUse();
			case "restart" -> {
				nodes.forEach((node) -> node.service.stop());
				nodes.forEach((node) -> node.service.start());
			}
			case "call" -> nodes.get(0).callAll();
			default -> {
				Hoard.of(line);
				nodes.get(0).print("returned " + line);
			}
		}
	}

	@Override
	public void onNodeUp(NodeUpEvent event) {
		print(event, "up", "");
	}

	@Override
	public void onNodeDown(NodeDownEvent event) {
		print(event, "down", " " + event.getReason() + " " + event.getNode().lastError());
	}

	@Override
	public void onNodeMetadata(NodeMetadataEvent event) {
		if (this.metadataNanos > 0) {
			LockSupport.parkNanos(this.metadataNanos);
		}
	}

	private void apply(GossipClusterBuilder builder, String key, String value) {
		switch (key) {
			case "shutdown-hook" -> Runtime.getRuntime().addShutdownHook(new Thread(() -> this.service.stop()));
			case "cluster" -> builder.cluster(value);
			case "app" -> builder.applicationName(value);
			case "name" -> builder.nodeName(value);
			case "addr" -> builder.addr(value);
			case "port" -> builder.port(Integer.parseInt(value));
			case "interval" -> builder.interval(Duration.ofMillis(Long.parseLong(value)));
			case "ttl" -> builder.ttl(Integer.parseInt(value));
			case "secret" -> builder.secret(value);
			case "cookie" -> builder.links((links) -> links.setCookie(value.isEmpty() ? null : value));
			case "interfaces" -> builder.interfaces(List.of(value.split(",")));
			case "peers" -> builder.peers(List.of(value.split(",")));
			case "mode" -> builder.connectionMode(ConnectionMode.valueOf(value));
			case "protocol" -> builder.protocol(Protocol.valueOf(value));
			case "listen-on" -> builder.links((links) -> links.setListenOn(ListenOn.valueOf(value)));
			case "trust-open" -> builder.trustOpenCluster(Boolean.parseBoolean(value));
			case "hidden" -> builder.links((links) -> links.setHidden(Boolean.parseBoolean(value)));
			case "epmd" -> builder.links((links) -> links.setEpmdPort(Integer.parseInt(value)));
			case "link-port" -> builder.links((links) -> links.setPort(Integer.parseInt(value)));
			case "advertised-host" -> builder.advertisedHost(value);
			case "advertised-port" -> builder.advertisedPort(Integer.valueOf(value));
			case "advertised-link-port" -> builder.links((links) -> links.setAdvertisedPort(Integer.valueOf(value)));
			case "tick-time" -> builder.links((links) -> links.setTickTime(Duration.ofMillis(Long.parseLong(value))));
			case "metadata-bytes" -> builder.metadata(() -> Map.of("a", "x".repeat(Integer.parseInt(value) / 2), "b",
					"x".repeat(Integer.parseInt(value) / 2)));
			case "peer-exchange" -> builder.peerExchange(Boolean.parseBoolean(value));
			case "slow-listener" -> slowListener(Long.parseLong(value));
			case "load" -> useLoad(Integer.parseInt(value));
			default -> throw new IllegalArgumentException(key);
		}
	}

	private void slowListener(long millis) {
		this.metadataNanos = TimeUnit.MILLISECONDS.toNanos(millis);
	}

	private void useLoad(int atOnce) {
		this.loadAtOnce = atOnce;
	}

	/**
	 * Send each node that is up some messages of a kilobyte.
	 */
	private void sendLoad() {
		for (NodeName node : this.service.getConnected()) {
			for (int i = 0; i < this.loadAtOnce; i++) {
				this.service.getMessenger().send(node, LOAD, LOAD_MESSAGE);
			}
		}
	}

	private void callAll() {
		for (NodeName node : this.service.getConnected()) {
			this.service.getMessenger().call(node, LOAD, LOAD_MESSAGE, Duration.ZERO);
		}
	}

	private synchronized void printName() {
		NodeName name = this.service.getNodeName();
		if (!Objects.equals(name, this.printed)) {
			print(((this.printed == null) ? "ready " : "renamed ") + name);
			this.printed = name;
		}
	}

	private void printStatus() {
		print("health " + new ClusterHealth(this.service, 0).check().status());
		this.service.getStatus().problems().forEach((problem) -> print("problem " + problem));
		for (AnnouncementResult result : AnnouncementResult.values()) {
			print("count " + result + " " + this.service.getAnnouncementCount(result));
		}
		print("count LOAD " + this.loadReceived);
		print("count DROPPED " + this.service.getMessageStatistics().dropped());
		this.service.getStatus()
			.interfaces()
			.forEach((used) -> print(
					"interface " + used.name() + " " + used.address().getHostAddress() + " " + used.reason()));
		for (GossipNode node : this.service.getNodes()) {
			print("member " + node.name() + " " + node.state() + ((node.lastError() != null) ? " " : "")
					+ Objects.requireNonNullElse(node.lastError(), ""));
			print("address " + node.name() + " " + node.address().getHostAddress());
		}
		// A flood fills the table
		this.service.getDiscovered()
			.stream()
			.limit(5)
			.forEach((name) -> print("explanation " + name + " " + this.service.explain(name)));
		for (GossipNode node : this.service.getTrustedNodes()) {
			print("trusted " + node.name());
			print("address trusted " + node.name() + " " + node.address().getHostAddress());
		}
		this.service.getLearnedPeers().forEach((peer) -> print("learned " + peer.name()));
		print("end");
	}

	/**
	 * Print the used heap after garbage collection, and the thread and descriptor counts.
	 */
	private void printUse() {
		System.gc();
		print("use " + ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() + " "
				+ ManagementFactory.getThreadMXBean().getThreadCount() + " "
				+ ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class).getOpenFileDescriptorCount());
	}

	private void print(GossipEvent event, String what, String reason) {
		print(what + " " + event.getNode().name() + reason);
	}

	private void print(String what) {
		System.out.println(
				"> " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) + " " + this.service.getCluster() + " " + what);
	}

}
