package io.macula.gossip.lan;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.fixture.ClusterView;
import io.macula.gossip.fixture.HostCluster;
import io.macula.gossip.fixture.JvmPeer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for partitions and packet loss on a LAN of five hosts. Each host runs one node in
 * distribution mode and one node in heartbeat mode. All nodes use the default
 * announcement interval.
 */
@Tag("slow")
@Tag("timed")
@Timeout(120)
class NamespaceClusterIT extends NamespaceFixture {

	NamespaceClusterIT() {
		super(5, 5);
	}

	@Test
	void nodesAcrossAPartitionShouldBeReportedDownUntilThePartitionHeals() {
		awaitNormalDetectionTimes();
		List<JvmPeer> left = this.hosts.subList(0, 2);
		List<JvmPeer> right = this.hosts.subList(2, 5);
		long cut = HostCluster.now();
		this.lan.run("partition", "1 2", "3 4 5");
		assertSeenAcrossPartition(cut, HostCluster.UNRESPONSIVE_WITHIN, this.links, left, right, "down UNRESPONSIVE");
		assertSeenAcrossPartition(cut, HostCluster.SILENT_WITHIN, this.heartbeat, left, right, "down SILENT");

		long healed = HostCluster.now();
		this.lan.run("heal");
		assertSeenAcrossPartition(healed, HostCluster.UP_WITHIN, this.links, left, right, "down UNRESPONSIVE", "up");
		assertSeenAcrossPartition(healed, HostCluster.UP_WITHIN, this.heartbeat, left, right, "down SILENT", "up");
		for (ClusterView cluster : List.of(this.links, this.heartbeat)) {
			cluster.assertNothingSeen(left, cluster.names(left));
			cluster.assertNothingSeen(right, cluster.names(right));
		}
	}

	@Test
	void nodesShouldStayUpWhenAPartitionLastsOnlyTwoSeconds() {
		this.lan.run("partition", "1 2", "3 4 5");
		ClusterView.assertNothingSeenFor(Duration.ofMillis(2000), this.links, this.heartbeat);
		this.lan.run("heal");
		ClusterView.assertNothingSeenFor(Duration.ofMillis(2500), this.links, this.heartbeat);
	}

	@Test
	void nodeShouldBeReportedDownWhenPacketsAreBlockedInOneDirection() {
		awaitNormalDetectionTimes();
		List<JvmPeer> blockedSender = this.hosts.subList(0, 1);
		List<JvmPeer> blockedReceiver = this.hosts.subList(1, 2);
		List<JvmPeer> others = this.hosts.subList(2, 5);
		long cut = HostCluster.now();
		this.lan.run("drop-from", 1, 2);
		this.links.assertSeen(cut, HostCluster.UNRESPONSIVE_WITHIN, blockedReceiver, this.links.names(blockedSender),
				"down UNRESPONSIVE");
		this.links.assertSeen(cut, HostCluster.UNRESPONSIVE_WITHIN, blockedSender, this.links.names(blockedReceiver),
				"down LINK_CLOSED");
		this.heartbeat.assertSeen(cut, HostCluster.SILENT_WITHIN, blockedReceiver, this.heartbeat.names(blockedSender),
				"down SILENT");
		// Host 1 still receives announcements from host 2, so it keeps dialling host 2.
		// These failed dials must not cause up or down events.
		this.links.assertNothingMoreSeenFor(Duration.ofSeconds(4));

		long healed = HostCluster.now();
		this.lan.run("heal");
		this.links.assertSeen(healed, HostCluster.UP_WITHIN, blockedReceiver, this.links.names(blockedSender),
				"down UNRESPONSIVE", "up");
		this.links.assertSeen(healed, HostCluster.UP_WITHIN, blockedSender, this.links.names(blockedReceiver),
				"down LINK_CLOSED", "up");
		this.heartbeat.assertSeen(healed, HostCluster.UP_WITHIN, blockedReceiver, this.heartbeat.names(blockedSender),
				"down SILENT", "up");
		this.heartbeat.assertNothingSeen(blockedSender, this.heartbeat.names(blockedReceiver));
		for (ClusterView cluster : List.of(this.links, this.heartbeat)) {
			cluster.assertNothingSeen(others, cluster.names(this.hosts));
			cluster.assertNothingSeen(this.hosts, cluster.names(others));
		}
	}

	@Test
	void linkedNodesShouldStayUpWhenOnePacketInSevenIsLost() {
		this.lan.run("loss", 7);
		ClusterView.assertNothingSeenFor(Duration.ofSeconds(30), this.links);
		long healed = HostCluster.now();
		this.lan.run("heal");
		// The packet loss may have caused nodes in heartbeat mode to be reported as down.
		// Give them time to come back up.
		Awaitility.await().until(() -> HostCluster.now() > healed + HostCluster.UP_WITHIN.toMillis());
		assertThat(this.heartbeat.isFullMesh()).isTrue();
		for (ClusterView.Observation seen : this.heartbeat.observations(this.hosts, this.heartbeat.names(this.hosts))) {
			for (int i = 0; i < seen.events().size(); i++) {
				assertThat(seen.events().get(i).what()).as("events alternate between down and up in %s", seen)
					.isEqualTo((i % 2 == 0) ? "down SILENT" : "up");
				assertThat(seen.events().get(i).at())
					.as("up and down events stop soon after the packet loss ends: %s", seen)
					.isLessThan(healed + HostCluster.UP_WITHIN.toMillis());
			}
		}
		this.links.assertNothingSeen(this.hosts, this.links.names(this.hosts));
	}

	/**
	 * Wait until the failure detection times are back to normal. An earlier test may have
	 * lengthened these times by delaying or dropping announcements.
	 */
	private void awaitNormalDetectionTimes() {
		ClusterView.assertNothingSeenFor(HostCluster.GAPS_FORGOTTEN_WITHIN, this.links, this.heartbeat);
	}

	private static void assertSeenAcrossPartition(long since, Duration within, ClusterView cluster, List<JvmPeer> left,
			List<JvmPeer> right, String... expected) {
		cluster.assertSeen(since, within, left, cluster.names(right), expected);
		cluster.assertSeen(since, within, right, cluster.names(left), expected);
	}

}
