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
 * Tests for hosts whose addresses and interfaces change. Each host runs one node in
 * distribution mode and one node in heartbeat mode. All nodes use the default
 * announcement interval.
 */
@Tag("slow")
@Tag("timed")
@Timeout(120)
class NamespaceInterfaceIT extends NamespaceFixture {

	/**
	 * Maximum time to open a link after two failed dials. After the second failure, the
	 * dialling node waits for up to two announcement intervals. It then dials again when
	 * the remote node's next announcement arrives.
	 */
	private static final Duration LINKED_AFTER_FAILURES_WITHIN = HostCluster.UP_WITHIN
		.plus(Duration.ofMillis(1500).multipliedBy(2));

	NamespaceInterfaceIT() {
		super(6, 4);
	}

	@Test
	void nodeShouldRejoinUnderANewNameWhenItsAddressChanges() {
		JvmPeer moving = this.hosts.get(2);
		List<JvmPeer> others = List.of(this.hosts.get(0), this.hosts.get(1), this.hosts.get(3));
		List<String> before = this.links.names(List.of(moving));
		List<String> heartbeatNames = this.heartbeat.names(List.of(moving));
		long moved = HostCluster.now();
		this.lan.run("address", 3, "10.77.0.105");
		List<String> after = moved(before);

		this.links.assertSeen(moved, HostCluster.UP_WITHIN, others, after, "up");
		this.heartbeat.assertSeen(moved, HostCluster.UP_WITHIN, others, moved(heartbeatNames), "up");
		// The address change renames the host's nodes. Their process might not have
		// printed the new names yet, even though the other nodes already know them.
		Awaitility.await().untilAsserted(() -> {
			assertThat(this.links.names(List.of(moving))).isEqualTo(after);
			assertThat(this.heartbeat.names(List.of(moving))).isEqualTo(moved(heartbeatNames));
		});
		// The old IP address is gone, so the node cannot close its old links cleanly. The
		// other nodes time out and report its old name as UNRESPONSIVE.
		this.links.assertSeen(moved, HostCluster.UNRESPONSIVE_WITHIN, others, before, "down UNRESPONSIVE");
		// The old IP address is gone, so the node cannot send a leave message from it. In
		// heartbeat mode, the other nodes time out and report its old name as SILENT.
		this.heartbeat.assertSeen(moved, HostCluster.SILENT_WITHIN, others, heartbeatNames, "down SILENT");
		this.links.assertSeen(moved, HostCluster.UP_WITHIN, List.of(moving), this.links.names(others), "down STOPPED",
				"up");
		this.heartbeat.assertSeen(moved, HostCluster.UP_WITHIN, List.of(moving), this.heartbeat.names(others),
				"down STOPPED", "up");
		this.links.assertNothingSeen(others, this.links.names(others));
	}

	private static List<String> moved(List<String> names) {
		return names.stream().map((name) -> name.replace("@10.77.0.3", "@10.77.0.105")).toList();
	}

	@Test
	void addingASecondAddressToAHostShouldNotChangeMembership() {
		try (JvmPeer one = this.lan.start(1, "cluster=named", "name=one@10.77.0.1", "port=15894");
				JvmPeer two = this.lan.start(2, "cluster=named", "name=two@10.77.0.2", "port=15894")) {
			ClusterView named = new ClusterView("named", List.of(one, two));
			named.awaitUpOnce();
			named.peers().forEach(JvmPeer::forget);
			List<String> names = this.links.names(this.hosts);
			this.lan.run("add-address", 2, "10.77.0.202");
			ClusterView.assertNothingSeenFor(Duration.ofSeconds(4), this.links, this.heartbeat, named);
			assertThat(this.links.names(this.hosts)).isEqualTo(names);
		}
	}

	@Test
	void nodesShouldStayUpWhenAnInterfaceIsBrieflyDownOrRecreated() {
		// Recreate the interface of host 4 before taking host 3 offline. Recreating is
		// slow on a busy machine and would prolong the outage of host 3.
		this.lan.run("replug", 4);
		this.lan.run("link-down", 3);
		ClusterView.assertNothingSeenFor(Duration.ofSeconds(2), this.links, this.heartbeat);
		this.lan.run("link-up", 3);
		// Wait longer than the failure detection time
		ClusterView.assertNothingSeenFor(HostCluster.UNRESPONSIVE_WITHIN, this.links, this.heartbeat);
	}

	@Test
	void nodeShouldBeReportedDownWhileItsHostHasNoNetworkInterface() {
		List<JvmPeer> staying = this.hosts.subList(0, 2);
		List<JvmPeer> going = this.hosts.subList(2, 4);
		long gone = HostCluster.now();
		this.lan.run("link-down", 3);
		this.lan.run("unplug", 4);
		this.links.assertSeen(gone, HostCluster.UNRESPONSIVE_WITHIN, this.hosts, this.links.names(going),
				"down UNRESPONSIVE");
		this.links.assertSeen(gone, HostCluster.UNRESPONSIVE_WITHIN, going, this.links.names(staying),
				"down UNRESPONSIVE");
		this.heartbeat.assertSeen(gone, HostCluster.SILENT_WITHIN, this.hosts, this.heartbeat.names(going),
				"down SILENT");
		this.heartbeat.assertSeen(gone, HostCluster.SILENT_WITHIN, going, this.heartbeat.names(staying), "down SILENT");
		for (JvmPeer peer : going) {
			assertThat(peer.status("links")).contains("health DOWN")
				.anyMatch((line) -> line.startsWith("problem There is no network"));
		}

		long back = HostCluster.now();
		this.lan.run("link-up", 3);
		this.lan.run("plug", 4);
		this.links.assertSeen(back, HostCluster.UP_WITHIN, this.hosts, this.links.names(going), "down UNRESPONSIVE",
				"up");
		this.links.assertSeen(back, HostCluster.UP_WITHIN, going, this.links.names(staying), "down UNRESPONSIVE", "up");
		this.heartbeat.assertSeen(back, HostCluster.UP_WITHIN, this.hosts, this.heartbeat.names(going), "down SILENT",
				"up");
		this.heartbeat.assertSeen(back, HostCluster.UP_WITHIN, going, this.heartbeat.names(staying), "down SILENT",
				"up");
		this.links.assertNothingSeen(staying, this.links.names(staying));
		this.heartbeat.assertNothingSeen(staying, this.heartbeat.names(staying));
		for (JvmPeer peer : going) {
			assertThat(peer.status("links")).contains("health UP");
		}
	}

	@Test
	void whenNodeStartsWithoutANetworkShouldJoinOnceTheNetworkIsAvailable() throws Exception {
		this.lan.run("unplug", 5);
		this.lan.run("unplug", 6);
		this.lan.run("link-down", 6, "lo");
		try (JvmPeer onLoopback = HostCluster.startOnHost(this.lan, 5);
				JvmPeer onNothing = HostCluster.startOnHost(this.lan, 6)) {
			List<JvmPeer> late = List.of(onLoopback, onNothing);
			Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> late.stream().allMatch(JvmPeer::isReady));
			assertThat(onLoopback.status("links")).contains("health UP")
				.anyMatch((line) -> line.startsWith("interface lo 127.0.0.1"));
			assertThat(onNothing.status("links")).contains("health DOWN")
				.anyMatch((line) -> line.startsWith("problem There is no network"));

			long restored = HostCluster.now();
			this.lan.run("plug", 5);
			this.lan.run("plug", 6);
			this.lan.run("link-up", 6, "lo");
			ClusterView grown = new ClusterView("links",
					List.of(this.hosts.get(0), this.hosts.get(1), onLoopback, onNothing));
			Awaitility.await()
				.atMost(HostCluster.UP_WITHIN)
				.until(() -> grown.names(late).get(0).endsWith("@10.77.0.5")
						&& grown.names(late).get(1).endsWith("@10.77.0.6"));
			grown.assertSeen(restored, HostCluster.UP_WITHIN, this.hosts, grown.names(late), "up");
			grown.assertSeen(restored, HostCluster.UP_WITHIN, late, grown.names(grown.peers()), "up");
			assertThat(this.hosts.get(0).allSeen("links")).hasSize(2);
			Awaitility.await()
				.atMost(HostCluster.UP_WITHIN)
				.untilAsserted(() -> assertThat(onNothing.status("links")).contains("health UP"));
			stop(onLoopback);
			stop(onNothing);
		}
	}

	@Test
	void whenNodeStartsWithoutARouteToItsPeersShouldLinkOnceTheRouteIsAdded() throws Exception {
		this.lan.run("exec", 5, "ip", "route", "flush", "dev", "eth0");
		try (JvmPeer late = HostCluster.startOnHost(this.lan, 5)) {
			ClusterView linked = new ClusterView("links", List.of(this.hosts.get(0), this.hosts.get(1), late));
			ClusterView heartbeatView = new ClusterView("heartbeat", linked.peers());
			Awaitility.await()
				.atMost(Duration.ofSeconds(20))
				.until(() -> !heartbeatView.names(List.of(late)).contains(""));
			heartbeatView.assertSeen(HostCluster.now(), HostCluster.UP_WITHIN, this.hosts,
					heartbeatView.names(List.of(late)), "up");
			Awaitility.await()
				.atMost(HostCluster.UP_WITHIN)
				.untilAsserted(() -> assertThat(late.status("links"))
					.anyMatch((line) -> line.matches("member .* DISCOVERED .* connection failed: .* unreachable.*")));

			long restored = HostCluster.now();
			this.lan.run("exec", 5, "ip", "route", "replace", "10.77.0.0/24", "dev", "eth0");
			linked.assertSeen(restored, LINKED_AFTER_FAILURES_WITHIN, this.hosts, linked.names(List.of(late)), "up");
			linked.assertSeen(restored, LINKED_AFTER_FAILURES_WITHIN, List.of(late), this.links.names(this.hosts),
					"up");
			stop(late);
		}
	}

	/**
	 * Stop a process, and wait until the other hosts report its nodes as down. Otherwise
	 * those down events could appear in a later test.
	 */
	private void stop(JvmPeer peer) throws Exception {
		List<String> name = this.links.names(List.of(peer));
		List<String> heartbeatNames = this.heartbeat.names(List.of(peer));
		long stopped = HostCluster.now();
		peer.stop();
		this.links.assertSeen(stopped, HostCluster.UP_WITHIN, this.hosts, name, "up", "down LINK_CLOSED");
		this.heartbeat.assertSeen(stopped, HostCluster.UP_WITHIN, this.hosts, heartbeatNames, "up", "down LEFT");
	}

}
