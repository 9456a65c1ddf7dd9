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
 * Tests that changes which need no timeout are reported within a second at the default
 * interval: processes that join, stop, are killed, and restart under the same name.
 */
@Tag("alone")
@Timeout(90)
class DetectionTimeTests {

	private static final Duration BOUND = Duration.ofSeconds(1);

	/**
	 * What a JVM takes to start.
	 */
	private static final Duration START = Duration.ofSeconds(5);

	private final HostCluster hosts = new HostCluster();

	@AfterEach
	void close() {
		this.hosts.close();
	}

	@Test
	void whenNodeJoinsStopsOrIsKilledShouldReportItWithinASecondAndFreeItsName() throws Exception {
		// Whoever is first serves EPMD
		JvmPeer first = this.hosts.startOnLoopback("first");
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(first::isReady);
		JvmPeer second = this.hosts.startOnLoopback("second");
		JvmPeer third = this.hosts.startOnLoopback("third");
		this.hosts.awaitUpOnce();

		JvmPeer fourth = this.hosts.startOnLoopback("fourth");
		assertJoined(fourth, "up");
		long ready = fourth.told("ready").get(0).at();
		this.hosts.heartbeat()
			.assertSeen(ready, BOUND, List.of(fourth), this.hosts.heartbeat().names(others(fourth)), "up");

		long stopped = HostCluster.now();
		fourth.stop();
		this.hosts.remove(fourth);
		assertSeen(this.hosts.links(), stopped, fourth, "up", "down LINK_CLOSED");
		assertSeen(this.hosts.heartbeat(), stopped, fourth, "up", "down LEFT");

		assertKilledAndBack(second, "second");
		assertKilledAndBack(first, "first");
		assertThat(third.seen("links", "second@127.0.0.1")).hasSize(3);
		assertThat(third.seen("links", "first@127.0.0.1")).hasSize(3);
		for (JvmPeer peer : this.hosts.peers()) {
			assertThat(peer.status("links")).as("%s", peer).contains("health UP");
			assertThat(peer.status("heartbeat")).as("%s", peer).contains("health UP");
			assertThat(peer.count("links", AnnouncementResult.CONFLICT)).isZero();
			assertThat(peer.count("heartbeat", AnnouncementResult.CONFLICT)).isZero();
		}
	}

	private void assertKilledAndBack(JvmPeer victim, String name) throws Exception {
		long killed = HostCluster.now();
		victim.kill();
		this.hosts.remove(victim);
		JvmPeer back = this.hosts.startOnLoopback(name);
		assertSeen(this.hosts.links(), killed, back, "up", "down LINK_CLOSED");
		assertJoined(back, "up", "down LINK_CLOSED", "up");
		// Heartbeats know of no incarnations: to the others it was never away, and no
		// newcomer to be answered before their next announcement
		this.hosts.heartbeat()
			.assertSeen(killed, HostCluster.UP_WITHIN.plus(START), List.of(back),
					this.hosts.heartbeat().names(others(back)), "up");
		for (JvmPeer other : this.hosts.peers()) {
			assertThat(other.seen("heartbeat", back.name("heartbeat"))).as("%s", other)
				.noneMatch((line) -> line.what().startsWith("down"));
		}
	}

	/**
	 * Assert what the others saw of a node that was started, and that it sees them.
	 */
	private void assertJoined(JvmPeer joining, String... seen) {
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(joining::isReady);
		long ready = joining.told("ready").get(0).at();
		assertSeen(this.hosts.links(), ready, joining, seen);
		this.hosts.links().assertSeen(ready, BOUND, List.of(joining), this.hosts.links().names(others(joining)), "up");
	}

	private void assertSeen(ClusterView cluster, long since, JvmPeer subject, String... seen) {
		cluster.assertSeen(since, BOUND, others(subject), cluster.names(List.of(subject)), seen);
	}

	private List<JvmPeer> others(JvmPeer peer) {
		return this.hosts.peers().stream().filter((other) -> other != peer).toList();
	}

}
