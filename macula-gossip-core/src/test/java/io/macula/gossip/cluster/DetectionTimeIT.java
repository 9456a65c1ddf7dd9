package io.macula.gossip.cluster;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.fixture.ClusterView;
import io.macula.gossip.fixture.HostCluster;
import io.macula.gossip.fixture.JvmPeer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a cluster notices within a second when a node joins, stops, is killed or
 * restarts. Nodes detect these changes directly, for example when a connection closes.
 * The test therefore works with the default announcement interval of 1.5 seconds.
 */
@Tag("slow")
@Tag("alone")
@Timeout(90)
class DetectionTimeIT {

	private static final Duration MAX_DELAY = Duration.ofSeconds(1);

	/**
	 * Time allowed for a JVM to start.
	 */
	private static final Duration JVM_START_TIME = Duration.ofSeconds(5);

	private final HostCluster hosts = new HostCluster();

	@AfterEach
	void close() {
		this.hosts.close();
	}

	@Test
	void nodesShouldDetectMembershipChangesWithinASecond() throws Exception {
		// This node must run the embedded EPMD, so let it start before the others
		JvmPeer first = this.hosts.startOnLoopback("first");
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(first::isReady);
		JvmPeer second = this.hosts.startOnLoopback("second");
		JvmPeer third = this.hosts.startOnLoopback("third");
		this.hosts.awaitUpOnce();

		JvmPeer fourth = this.hosts.startOnLoopback("fourth");
		assertJoined(fourth, "up");
		long ready = fourth.reports("ready").get(0).at();
		this.hosts.heartbeat()
			.assertSeen(ready, MAX_DELAY, List.of(fourth), this.hosts.heartbeat().names(others(fourth)), "up");

		long stopped = HostCluster.now();
		fourth.stop();
		this.hosts.remove(fourth);
		assertSeen(this.hosts.links(), stopped, fourth, "up", "down LINK_CLOSED");
		assertSeen(this.hosts.heartbeat(), stopped, fourth, "up", "down LEFT");

		killRestartAndAssertEvents(second, "second");
		killRestartAndAssertEvents(first, "first");
		assertThat(third.seen("links", "second@127.0.0.1")).hasSize(3);
		assertThat(third.seen("links", "first@127.0.0.1")).hasSize(3);
		for (JvmPeer peer : this.hosts.peers()) {
			assertThat(peer.status("links")).as("status of %s in distribution mode", peer).contains("health UP");
			assertThat(peer.status("heartbeat")).as("status of %s in heartbeat mode", peer).contains("health UP");
			assertThat(peer.count("links", AnnouncementResult.CONFLICT)).isZero();
			assertThat(peer.count("heartbeat", AnnouncementResult.CONFLICT)).isZero();
		}
	}

	private void killRestartAndAssertEvents(JvmPeer victim, String name) throws Exception {
		long killed = HostCluster.now();
		victim.kill();
		this.hosts.remove(victim);
		JvmPeer restarted = this.hosts.startOnLoopback(name);
		assertSeen(this.hosts.links(), killed, restarted, "up", "down LINK_CLOSED");
		assertJoined(restarted, "up", "down LINK_CLOSED", "up");
		// In heartbeat mode (UDP only), allow the restarted node more time to find the
		// other nodes. They never saw it go down, so they do not reply to it as they
		// would to a new node. It finds them through their next periodic announcements.
		this.hosts.heartbeat()
			.assertSeen(killed, HostCluster.UP_WITHIN.plus(JVM_START_TIME), List.of(restarted),
					this.hosts.heartbeat().names(others(restarted)), "up");
		for (JvmPeer other : this.hosts.peers()) {
			assertThat(other.seen("heartbeat", restarted.name("heartbeat")))
				.as("in heartbeat mode, node %s reports no down event for the restarted node", other)
				.noneMatch((line) -> line.what().startsWith("down"));
		}
	}

	/**
	 * Assert that the existing nodes reported the given events for the joining node. Also
	 * assert that the joining node reported each existing node as up.
	 */
	private void assertJoined(JvmPeer joining, String... seen) {
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(joining::isReady);
		long ready = joining.reports("ready").get(0).at();
		assertSeen(this.hosts.links(), ready, joining, seen);
		this.hosts.links()
			.assertSeen(ready, MAX_DELAY, List.of(joining), this.hosts.links().names(others(joining)), "up");
	}

	private void assertSeen(ClusterView cluster, long since, JvmPeer subject, String... seen) {
		cluster.assertSeen(since, MAX_DELAY, others(subject), cluster.names(List.of(subject)), seen);
	}

	private List<JvmPeer> others(JvmPeer peer) {
		return this.hosts.peers().stream().filter((other) -> other != peer).toList();
	}

}
