package io.macula.gossip.security;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for changing the secret and the cookie in a rolling restart of five nodes under
 * load. A node must be reported as down only when the test stops it.
 */
@Tag("slow")
@Tag("timed")
@Timeout(90)
class KeyRotationIT {

	private static final Duration LOAD_PERIOD = Duration.ofMillis(10);

	private static final byte[] MESSAGE = new byte[1024];

	private static final List<String> NAMES = List.of("a@127.0.0.1", "b@127.0.0.1", "c@127.0.0.1", "d@127.0.0.1",
			"e@127.0.0.1");

	private static final Keys OLD = new Keys("old", List.of());

	private static final Keys OLD_AND_NEW = new Keys("old", List.of("new"));

	private static final Keys NEW_AND_OLD = new Keys("new", List.of("old"));

	private static final Keys NEW = new Keys("new", List.of());

	private final TestCluster cluster = new TestCluster();

	private final ThreadPoolTaskScheduler load = new ThreadPoolTaskScheduler();

	private final LongAdder handled = new LongAdder();

	private final Map<String, NodeRun> currentRuns = new ConcurrentHashMap<>();

	private final List<NodeRun> allRuns = new ArrayList<>();

	@AfterEach
	void close() {
		this.load.shutdown();
		this.cluster.close();
	}

	@ParameterizedTest
	@EnumSource(ConnectionMode.class)
	void rollingKeyRotationShouldCauseDownEventsOnlyForRestartedNodes(ConnectionMode mode) {
		NAMES.forEach((name) -> start(name, mode, OLD));
		awaitFullMesh();
		this.load.initialize();
		this.load.scheduleWithFixedDelay(this::sendAll, LOAD_PERIOD);

		String absent = NAMES.get(4);
		List<String> present = NAMES.subList(0, 4);
		stop(absent);
		present.forEach((name) -> restart(name, mode, OLD_AND_NEW));
		present.forEach((name) -> restart(name, mode, NEW_AND_OLD));
		// Start the node that was stopped before the rotation. Its primary key is still
		// the old key, while the other nodes have switched to the new key.
		start(absent, mode, OLD_AND_NEW);
		awaitFullMesh();
		restart(absent, mode, NEW_AND_OLD);
		NAMES.forEach((name) -> restart(name, mode, NEW));

		if (mode == ConnectionMode.DISTRIBUTION) {
			assertThat(this.handled.sum()).as("messages that the nodes handled during the key rotation")
				.isGreaterThan(1000);
		}
		String reason = (mode == ConnectionMode.DISTRIBUTION) ? " LINK_CLOSED" : " LEFT";
		for (NodeRun run : this.allRuns) {
			Map<String, Integer> downs = new TreeMap<>();
			for (String event : run.recorder.events) {
				if (event.startsWith("NodeDown") && !event.endsWith("STOPPED")) {
					downs.merge(event, 1, Integer::sum);
				}
			}
			Map<String, Integer> restarts = new TreeMap<>();
			run.stopsOfOthers.forEach((name, times) -> restarts.put("NodeDownEvent " + name + reason, times));
			assertThat(downs).as("down events that node %s reported while it was running", run.name)
				.isEqualTo(restarts);
		}
	}

	private void restart(String name, ConnectionMode mode, Keys keys) {
		stop(name);
		start(name, mode, keys);
		awaitFullMesh();
	}

	private void start(String name, ConnectionMode mode, Keys keys) {
		TestCluster.Recorder recorder = new TestCluster.Recorder();
		GossipClusterService service = this.cluster.node(name,
				(builder) -> builder.connectionMode(mode)
					.listener(recorder)
					.secret("secret-" + keys.primary)
					.acceptedSecrets(keys.accepted.stream().map((key) -> "secret-" + key).toList())
					.links((links) -> {
						links.setCookie("cookie-" + keys.primary);
						links.setAcceptedCookies(keys.accepted.stream().map((key) -> "cookie-" + key).toList());
					}));
		service.getMessenger().register("load", (message) -> {
			this.handled.increment();
			return null;
		});
		service.start();
		NodeRun run = new NodeRun(name, service, recorder, new HashMap<>());
		this.currentRuns.put(name, run);
		this.allRuns.add(run);
	}

	private void stop(String name) {
		this.currentRuns.remove(name).service.stop();
		this.currentRuns.values().forEach((other) -> {
			other.stopsOfOthers.merge(name, 1, Integer::sum);
			Awaitility.await()
				.atMost(Duration.ofSeconds(1))
				.until(() -> !other.service.getConnected().contains(NodeName.of(name)));
		});
	}

	private void awaitFullMesh() {
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.pollInterval(Duration.ofMillis(10))
			.until(() -> this.currentRuns.values()
				.stream()
				.allMatch((run) -> run.service.getConnected().size() == this.currentRuns.size() - 1));
	}

	private void sendAll() {
		for (NodeRun run : this.currentRuns.values()) {
			run.service.getConnected().forEach((other) -> run.service.getMessenger().send(other, "load", MESSAGE));
		}
	}

	/**
	 * A node's primary key, and the other keys that it accepts.
	 */
	private record Keys(String primary, List<String> accepted) {

	}

	/**
	 * One run of a node, from start to stop. The record also counts how often each other
	 * node was stopped during this run.
	 */
	private record NodeRun(String name, GossipClusterService service, TestCluster.Recorder recorder,
			Map<String, Integer> stopsOfOthers) {

	}

}
