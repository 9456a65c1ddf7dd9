package io.macula.gossip.simulation;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeState;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests cluster invariants under random network and process faults. A failing seed is
 * printed and retried on the next run.
 */
@Tag("slow")
class SimulatedClusterPropertyIT {

	private static final int INTERVAL = 1500;

	/**
	 * Maximum time to detect a failed node, in milliseconds. Distribution mode takes 3.3
	 * announcement intervals: 2.1 until the node is suspected, and 1.2 until the probe
	 * times out. Heartbeat mode takes 3.2 intervals.
	 */
	private static final int DETECTION_TIME = 4950;

	private static final int MAX_DELAY = 80;

	/**
	 * Maximum time for two nodes to reconnect, in milliseconds. It is the sum of the
	 * longest redial back-off, the connect timeout, one announcement interval and a
	 * margin.
	 */
	private static final int RELINK_TIME = 16 * INTERVAL + 5000 + INTERVAL + 1000;

	/**
	 * Maximum time to detect a failed node in heartbeat mode after long gaps between its
	 * announcements, in milliseconds. The timeout is 3.2 gaps of at most 8 intervals.
	 */
	private static final int ADAPTED_DETECTION_TIME = (int) (3.2 * 8 * INTERVAL);

	private static final int FORGET_AFTER = 20 * INTERVAL;

	/**
	 * Number of nodes that suffer faults in a cluster from {@link #partlyHealthyCluster}.
	 */
	private static final int FAULTY_NODES = 4;

	@Property(tries = 200, shrinking = ShrinkingMode.OFF)
	void allRunningNodesShouldSeeEachOtherAsUpAfterTheFaultsEnd(@ForAll long seed, @ForAll ConnectionMode mode) {
		int size = size(seed);
		ClusterSimulation cluster = new ClusterSimulation(size, mode, 2 * size, seed,
				(at, observer, subject, reason) -> assertThat(subject < size || mode == ConnectionMode.HEARTBEAT)
					.as("in distribution mode, a node from a fake announcement is never reported up")
					.isTrue());
		cluster.network().delay(1, MAX_DELAY);
		cluster.network().duplication(0.05);
		Chaos chaos = new Chaos(cluster, seed);
		for (int i = 0; i < 15; i++) {
			chaos.injectFaults(1);
			assertThat(cluster.nodes()).allMatch((node) -> node.view().members().size() <= 2 * size);
		}
		cluster.network().heal();
		// Wait for the longest possible pause to end
		cluster.run(12_000);
		int limit = (mode == ConnectionMode.HEARTBEAT) ? ADAPTED_DETECTION_TIME + MAX_DELAY : RELINK_TIME;
		assertThat(within(cluster, limit, cluster::hasConverged))
			.as("the cluster converges after these faults:\n%s", chaos)
			.isTrue();
		cluster.run(DETECTION_TIME);
		assertThat(cluster.hasConverged()).as("the cluster stays converged after these faults:\n%s", chaos).isTrue();
		assertThat(cluster.alternationErrors()).as("no event is published out of order after these faults:\n%s", chaos)
			.isZero();
		assertThat(cluster.areLinksConsistent())
			.as("every link is registered on both of its nodes after these faults:\n%s", chaos)
			.isTrue();
	}

	/**
	 * With this seed, one node sees two long gaps from another: that node's restart, and
	 * its own pause. The other node is killed during the pause.
	 */
	@Example
	void clusterShouldConvergeWhenANodeIsKilledAfterLongGapsBetweenItsAnnouncements() {
		allRunningNodesShouldSeeEachOtherAsUpAfterTheFaultsEnd(278_865, ConnectionMode.HEARTBEAT);
	}

	/**
	 * A running node must not be reported as down, with one exception. If node A crashes
	 * and restarts quickly, node B might not detect the crash until A is running again.
	 * The test accepts that late down event, unless B has already reported the restarted
	 * A as up.
	 */
	@Property(tries = 100, shrinking = ShrinkingMode.OFF)
	void whenFewPacketsAreLostShouldMarkNoLiveNodeDown(@ForAll long seed) {
		int size = size(seed);
		int[] startedAt = new int[size];
		int[][] upAt = new int[size][size];
		ClusterSimulation[] cluster = new ClusterSimulation[1];
		cluster[0] = new ClusterSimulation(size, ConnectionMode.DISTRIBUTION, size, seed,
				(at, observer, subject, reason) -> {
					if (reason == null) {
						upAt[observer][subject] = at;
					}
					else {
						boolean running = cluster[0].nodes().get(subject).isRunning();
						assertThat(!running || upAt[observer][subject] < startedAt[subject])
							.as("at %d ms, node %d wrongly reported node %d as down", at, observer, subject)
							.isTrue();
					}
				});
		cluster[0].network().delay(1, MAX_DELAY);
		cluster[0].network().loss(0.05);
		Chaos chaos = new Chaos(cluster[0], seed);
		for (int i = 0; i < 15; i++) {
			List<SimulatedNode> ended = cluster[0].nodes().stream().filter((node) -> !node.isRunning()).toList();
			chaos.stopOrRestartNode();
			ended.stream().filter(SimulatedNode::isRunning).forEach((node) -> startedAt[node.index] = cluster[0].now());
			cluster[0].run(3000);
		}
	}

	/**
	 * With 20% packet loss, probes over the TCP link are sometimes answered too late. The
	 * nodes stay up only because a suspected node is also probed by UDP.
	 */
	@Property(tries = 8, shrinking = ShrinkingMode.OFF)
	void whenOnePacketInFiveIsLostShouldMarkNoNodeDown(@ForAll long seed) {
		ClusterSimulation cluster = new ClusterSimulation(10, ConnectionMode.DISTRIBUTION, seed);
		cluster.run(10_000);
		cluster.network().loss(0.2);
		cluster.run(600_000);
		assertThat(cluster.nodes()).allMatch((node) -> node.downs() == 0);
	}

	/**
	 * Some nodes alternate every 20 s between losing all incoming packets and losing
	 * none. The scenario comes from the paper on the Rapid membership protocol.
	 */
	@Property(tries = 6, shrinking = ShrinkingMode.OFF)
	void healthyNodesShouldStayUpWhenOtherNodesLoseAllIncomingPackets(@ForAll long seed, @ForAll ConnectionMode mode) {
		ClusterSimulation cluster = partlyHealthyCluster(seed, mode, (subject) -> subject >= FAULTY_NODES);
		for (int loss = 1; cluster.now() < 100_000; loss = 1 - loss) {
			for (int node = 0; node < FAULTY_NODES; node++) {
				cluster.network().incomingLoss(node, loss);
			}
			cluster.run(20_000);
		}
	}

	/**
	 * Some nodes repeatedly pause for two seconds and then run for half a second. The
	 * scenario comes from the paper on the Lifeguard failure detector.
	 */
	@Property(tries = 6, shrinking = ShrinkingMode.OFF)
	void nodeThatIsStarvedOfCpuShouldNotBeMarkedDown(@ForAll long seed, @ForAll ConnectionMode mode) {
		ClusterSimulation cluster = partlyHealthyCluster(seed, mode, (subject) -> true);
		while (cluster.now() < 100_000) {
			for (int node = 0; node < FAULTY_NODES; node++) {
				cluster.pause(node, 2048);
			}
			cluster.run(2048 + 512);
		}
	}

	@Property(tries = 100, shrinking = ShrinkingMode.OFF)
	void whenHostBecomesUnreachableShouldMarkItsNodeDownWithinTheDetectionTime(@ForAll long seed,
			@ForAll ConnectionMode mode) {
		ClusterSimulation cluster = convergedCluster(seed, mode);
		int gone = new Chaos(cluster, seed).randomNode();
		cluster.vanish(gone);
		cluster.run(DETECTION_TIME + MAX_DELAY);
		assertThat(cluster.hasConverged()).isTrue();
	}

	@Property(tries = 100, shrinking = ShrinkingMode.OFF)
	void restartedNodeShouldBeReportedDownOnceAndThenUp(@ForAll long seed) {
		ClusterSimulation cluster = convergedCluster(seed, ConnectionMode.DISTRIBUTION);
		int restarted = new Chaos(cluster, seed).randomNode();
		cluster.kill(restarted);
		cluster.run(1);
		cluster.restart(restarted);
		assertThat(within(cluster, 2 * INTERVAL, cluster::hasConverged)).isTrue();
		assertThat(cluster.nodes()).allMatch(
				(node) -> node == cluster.nodes().get(restarted) || node.downs() == 1 && node.up().get(restarted));
	}

	@Property(tries = 100, shrinking = ShrinkingMode.OFF)
	void threeSecondPauseWithPacketLossShouldNotMarkANodeDown(@ForAll long seed) {
		ClusterSimulation cluster = convergedCluster(seed, ConnectionMode.DISTRIBUTION);
		cluster.network().delay(1, 10);
		cluster.network().announcementLoss(0.3);
		cluster.run(2 * INTERVAL + new SplittableRandom(seed).nextInt(INTERVAL));
		cluster.pause(new Chaos(cluster, seed).randomNode(), 3000);
		cluster.run(3000 + DETECTION_TIME);
		assertThat(cluster.nodes()).allMatch((node) -> node.downs() == 0);
	}

	@Property(tries = 50, shrinking = ShrinkingMode.OFF)
	void nodesShouldReconnectWithinTheMaximumBackOffAfterALongOutage(@ForAll long seed) {
		ClusterSimulation cluster = convergedCluster(seed, ConnectionMode.DISTRIBUTION);
		SplittableRandom random = new SplittableRandom(seed);
		cluster.network().cut(0, 1);
		if (random.nextBoolean()) {
			cluster.network().cut(1, 0);
		}
		cluster.run(random.nextInt(DETECTION_TIME + MAX_DELAY, 120_000));
		assertThat(cluster.hasConverged()).isFalse();
		cluster.network().heal();
		assertThat(within(cluster, RELINK_TIME, cluster::hasConverged)).isTrue();
	}

	@Property(tries = 50, shrinking = ShrinkingMode.OFF)
	void realNodesShouldStillJoinAfterAFloodOfFakeAnnouncements(@ForAll long seed, @ForAll ConnectionMode mode) {
		int size = size(seed);
		ClusterSimulation cluster = new ClusterSimulation(size, mode, size - 1, seed,
				(at, observer, subject, reason) -> {
				});
		for (int node = 1; node < size; node++) {
			cluster.vanish(node);
		}
		for (int i = 0; i < 1000; i++) {
			cluster.run(10);
			cluster.deliverFakeAnnouncement(0, i);
		}
		assertThat(cluster.nodes().get(0).view().members()).hasSize(size - 1);
		for (int node = 1; node < size; node++) {
			cluster.restart(node);
		}
		assertThat(within(cluster, FORGET_AFTER + RELINK_TIME, cluster::hasConverged)).isTrue();
	}

	@Property(tries = 100, shrinking = ShrinkingMode.OFF)
	void nodeShouldNoLongerBeSuspectedWhenItsAnnouncementArrives(@ForAll long seed, @ForAll ConnectionMode mode) {
		ClusterSimulation cluster = convergedCluster(seed, mode);
		Chaos chaos = new Chaos(cluster, seed);
		int paused = chaos.randomNode();
		cluster.network().delay(1, 10);
		cluster.run(INTERVAL + MAX_DELAY);
		// Pause the node long enough for the other nodes to suspect it, but not long
		// enough for them to mark it down
		int pause = new SplittableRandom(seed).nextInt(3170, 3250);
		cluster.pause(paused, pause);
		cluster.run(pause - 1);
		assertThat(states(cluster, paused)).containsOnly(NodeState.SUSPECTED);
		cluster.run(2 * INTERVAL);
		assertThat(states(cluster, paused)).containsOnly(NodeState.CONNECTED);
		assertThat(cluster.nodes()).allMatch((node) -> node.downs() == 0);
	}

	/**
	 * Create a cluster for a test that injects faults into the first
	 * {@link #FAULTY_NODES} nodes. The other nodes are healthy. {@code mustStay} selects,
	 * by index, the nodes that must stay up. The test fails if a healthy node reports one
	 * of those as down.
	 */
	private static ClusterSimulation partlyHealthyCluster(long seed, ConnectionMode mode, IntPredicate mustStay) {
		ClusterSimulation cluster = new ClusterSimulation(20, mode, 20, seed,
				(at, observer, subject,
						reason) -> assertThat(reason != null && observer >= FAULTY_NODES && mustStay.test(subject))
							.as("at %d ms, node %d wrongly reported node %d as down", at, observer, subject)
							.isFalse());
		cluster.network().delay(1, 10);
		cluster.run(10_000);
		return cluster;
	}

	private static ClusterSimulation convergedCluster(long seed, ConnectionMode mode) {
		int size = size(seed);
		ClusterSimulation cluster = new ClusterSimulation(size, mode, seed);
		cluster.network().delay(1, MAX_DELAY);
		cluster.run(5_000 + new SplittableRandom(seed).nextInt(INTERVAL));
		assertThat(cluster.hasConverged()).isTrue();
		return cluster;
	}

	private static NodeState[] states(ClusterSimulation cluster, int subject) {
		return cluster.nodes()
			.stream()
			.filter((node) -> node.index != subject)
			.map((node) -> node.view().member(cluster.nodes().get(subject).name()).state())
			.toArray(NodeState[]::new);
	}

	private static boolean within(ClusterSimulation cluster, int millis, BooleanSupplier condition) {
		int end = cluster.now() + millis;
		while (cluster.now() < end && !condition.getAsBoolean()) {
			cluster.run(50);
		}
		return condition.getAsBoolean();
	}

	private static int size(long seed) {
		return 3 + (int) Math.floorMod(seed, 6L);
	}

}
