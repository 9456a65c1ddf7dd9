package io.macula.gossip.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.macula.gossip.fixture.ClusterView;
import io.macula.gossip.fixture.HostCluster;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for processes that the operating system pauses and resumes. Each process runs two
 * nodes with the default announcement interval. One node opens TCP links (distribution
 * mode). The other relies on UDP announcements alone (heartbeat mode).
 * <p>
 * The test runs two groups of processes. The first group is idle. The second group sends
 * 500 kB per second on each link.
 */
@Tag("slow")
@Tag("alone")
@Timeout(90)
@Requires(Unix.class)
class PauseIT {

	private static final int MESSAGES_PER_BATCH = 10;

	private final List<Lan> lans = new ArrayList<>();

	@AfterEach
	void close() {
		this.lans.forEach(Lan::close);
	}

	@Test
	void nodeShouldStayUpDuringAShortPauseAndGoDownDuringALongOne() {
		this.lans.add(new Lan(0));
		this.lans.add(new Lan(MESSAGES_PER_BATCH));
		this.lans.forEach(Lan::awaitFullMesh);

		long begun = HostCluster.now();
		this.lans.forEach((lan) -> {
			lan.longPaused.signal("STOP");
			lan.paused.signal("STOP");
		});
		await(begun, 1000);
		this.lans.forEach((lan) -> lan.paused.signal("CONT"));
		await(begun, 5000);
		this.lans.forEach((lan) -> lan.paused.signal("STOP"));
		await(begun, 8000);
		this.lans.forEach((lan) -> lan.paused.signal("CONT"));
		await(begun, 10_000);
		long resumed = HostCluster.now();
		this.lans.forEach((lan) -> lan.longPaused.signal("CONT"));
		for (Lan lan : this.lans) {
			lan.assertLongPauseSeen(begun, resumed);
		}
		// The last short pause ended at 8 s. Wait until 13.5 s, in case that pause causes
		// a late down event.
		await(begun, 13_500);
		for (Lan lan : this.lans) {
			lan.assertShortPausesUnseen();
			lan.assertLongPauseSeen(begun, resumed);
		}
		assertThat(this.lans.get(1).observer.status("links"))
			.anyMatch((line) -> line.matches("count LOAD [1-9]\\d{3,}"));
	}

	private static void await(long since, long millis) {
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> HostCluster.now() - since >= millis);
	}

	/**
	 * A cluster of three processes. The first only observes the others and is never
	 * paused. The second is paused briefly, and the third is paused for ten seconds.
	 */
	private static final class Lan implements AutoCloseable {

		private final HostCluster hosts = new HostCluster();

		private final JvmPeer observer;

		private final JvmPeer paused;

		private final JvmPeer longPaused;

		private final ClusterView links;

		private final ClusterView heartbeat;

		Lan(int load) {
			this.observer = start("observer", load);
			this.paused = start("paused", load);
			this.longPaused = start("long", load);
			this.links = this.hosts.links();
			this.heartbeat = this.hosts.heartbeat();
		}

		private JvmPeer start(String name, int load) {
			return this.hosts.startOnLoopback(name, List.of(), "load=" + load);
		}

		void awaitFullMesh() {
			this.hosts.awaitUpOnce();
			this.hosts.forget();
		}

		void assertShortPausesUnseen() {
			List<JvmPeer> both = List.of(this.observer, this.paused);
			for (ClusterView cluster : Set.of(this.links, this.heartbeat)) {
				cluster.assertNothingSeen(both, cluster.names(both));
			}
		}

		void assertLongPauseSeen(long begun, long resumed) {
			List<JvmPeer> observers = List.of(this.observer);
			List<JvmPeer> subjects = List.of(this.longPaused);
			this.links.assertSeen(resumed, HostCluster.UP_WITHIN, observers, this.links.names(subjects),
					"down UNRESPONSIVE", "up");
			this.heartbeat.assertSeen(resumed, HostCluster.UP_WITHIN, observers, this.heartbeat.names(subjects),
					"down SILENT", "up");
			assertDownInTime(this.links, begun, HostCluster.UNRESPONSIVE_WITHIN);
			assertDownInTime(this.heartbeat, begun, HostCluster.SILENT_WITHIN);
			// Check what the paused process reports after it resumes. In the cluster with
			// TCP links, it finds that the observer has closed the link. In the cluster
			// without links, it must not report the observer as down, because the
			// observer kept announcing itself during the pause.
			this.links.assertSeen(resumed, HostCluster.UP_WITHIN, subjects, this.links.names(observers),
					"down LINK_CLOSED", "up");
			this.heartbeat.assertNothingSeen(subjects, this.heartbeat.names(observers));
		}

		private void assertDownInTime(ClusterView cluster, long begun, Duration within) {
			cluster.observations(List.of(this.observer), cluster.names(List.of(this.longPaused)))
				.forEach((seen) -> assertThat(Duration.ofMillis(seen.events().get(0).at() - begun))
					.isLessThanOrEqualTo(within));
		}

		@Override
		public void close() {
			this.hosts.peers().forEach((peer) -> peer.signal("CONT"));
			this.hosts.close();
		}

	}

}
