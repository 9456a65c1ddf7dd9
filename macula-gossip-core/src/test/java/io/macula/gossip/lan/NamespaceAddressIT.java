package io.macula.gossip.lan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.fixture.ClusterView;
import io.macula.gossip.fixture.HostCluster;
import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for discovery over IPv6 multicast, broadcast and unicast. Some tests also cover a
 * host that is connected to two LANs.
 */
@Requires(Lan.Possible.class)
@Timeout(120)
@Tag("slow")
@Tag("timed")
class NamespaceAddressIT {

	/**
	 * An announcement interval of one fifth of the default. It speeds up these tests,
	 * which do not measure failure detection times.
	 */
	private static final String INTERVAL = "interval=300";

	private static final Duration LONGER_THAN_DETECTION_TIME = Duration.ofMillis(1500);

	@Test
	void nodesShouldFormAClusterOverIpv6Multicast() {
		List<Settings> clusters = List.of(Settings.of("site", "addr=ff15::6d61:6375", "port=15901"),
				Settings.of("link", "addr=ff02::6d61:6375", "port=15902"),
				Settings.of("scoped", "addr=ff02::6d61:6375%eth0", "port=15903"),
				Settings.of("heartbeat", "addr=ff15::6d61:6375", "port=15904", "mode=HEARTBEAT"));
		try (HostLan lan = new HostLan(3, "--ipv6")) {
			List<JvmPeer> hosts = startAll(lan, 3, clusters);
			awaitUpByIpv6(hosts, clusters);
			for (JvmPeer host : hosts) {
				await().until(() -> host.count("heartbeat", AnnouncementResult.OWN) >= 3);
				assertThat(host.count("heartbeat", AnnouncementResult.OWN))
					.as("the node receives each of its own announcements at most once")
					.isLessThanOrEqualTo(host.count("heartbeat", AnnouncementResult.SENT));
			}
		}
	}

	/**
	 * A new IPv6 address is unusable until the kernel finishes duplicate address
	 * detection. A starting node might therefore find only its host's link-local address.
	 * Once the main address is usable, the node name must contain that address.
	 */
	@Test
	void nodeShouldUseItsIpv6AddressOnceDuplicateAddressDetectionFinishes() {
		List<Settings> clusters = List.of(Settings.of("site", "addr=ff15::6d61:6375", "port=15901"),
				Settings.of("heartbeat", "addr=ff02::6d61:6375", "port=15902", "mode=HEARTBEAT"));
		try (HostLan lan = new HostLan(3, "--ipv6", "--dad")) {
			awaitUpByIpv6(startAll(lan, 3, clusters), clusters);
		}
	}

	private static void awaitUpByIpv6(List<JvmPeer> hosts, List<Settings> clusters) {
		for (Settings settings : clusters) {
			ClusterView cluster = awaitUpOnce(settings, hosts);
			assertThat(cluster.names(hosts)).extracting((name) -> name.replaceFirst(".*@", ""))
				.containsExactly("fd77:0:0:0:0:0:0:1", "fd77:0:0:0:0:0:0:2", "fd77:0:0:0:0:0:0:3");
		}
	}

	@Test
	void nodesShouldFormAClusterWhenTheirHostsHaveOnlyLinkLocalAddresses() {
		List<Settings> clusters = List.of(
				Settings.of("heartbeat", "addr=ff02::6d61:6375", "port=15902", "mode=HEARTBEAT"),
				Settings.of("links", "addr=ff02::6d61:6375", "port=15901"));
		try (HostLan lan = new HostLan(2, "--link-local")) {
			List<JvmPeer> hosts = startAll(lan, 2, clusters);
			clusters.forEach((settings) -> awaitUpOnce(settings, hosts));
		}
	}

	@Test
	void nodesShouldConnectByUnicastOrBroadcastWhenMulticastIsUnavailable() {
		String peers = "peers=10.77.0.1,10.77.0.2,10.77.0.3,10.77.0.4";
		String fewer = "peers=10.77.0.1,10.77.0.2,10.77.0.3";
		Settings broadcast = Settings.of("broadcast", "addr=255.255.255.255", "port=15901");
		Settings links = Settings.of("peers", "port=15902", peers);
		Settings heartbeat = Settings.of("beating-peers", "port=15903", peers, "mode=HEARTBEAT");
		Settings mixedLinks = Settings.of("mixed", "port=15904", "peer-exchange=false");
		Settings mixedHeartbeat = Settings.of("beating-mixed", "port=15905", "mode=HEARTBEAT");
		try (HostLan lan = new HostLan(4)) {
			lan.run("no-multicast", "all");
			List<JvmPeer> hosts = new ArrayList<>();
			for (int i = 1; i <= 3; i++) {
				hosts.add(lan.start(i, join(List.of(broadcast, links, heartbeat, mixedLinks, mixedHeartbeat))));
			}
			hosts.add(lan.start(4,
					join(List.of(broadcast, links, heartbeat, mixedLinks.with(fewer), mixedHeartbeat.with(fewer)))));
			List.of(broadcast, links, heartbeat).forEach((settings) -> awaitUpOnce(settings, hosts));

			// In these two clusters, only host 4 has a peer list, which names hosts 1 to
			// 3. Multicast is blocked, so hosts 1 to 3 find host 4 but not each other.
			for (Settings settings : List.of(mixedLinks, mixedHeartbeat)) {
				ClusterView mixed = new ClusterView(settings.cluster(), hosts);
				await().until(() -> mixed.up(hosts.get(3)).size() == 3
						&& hosts.subList(0, 3).stream().allMatch((host) -> mixed.up(host).size() == 1));
			}
			lan.run("heal");
			lan.run("no-multicast", 4);
			for (Settings settings : List.of(mixedLinks, mixedHeartbeat)) {
				awaitUpOnce(settings, hosts);
			}
		}
	}

	/**
	 * Blocks TCP and multicast, so that only unicast UDP gets through. This simulates
	 * packet loss that stalls a link and also drops three announcements in a row.
	 */
	@Test
	void linkedNodeShouldStayUpWhenOnlyUnicastUdpReachesIt() {
		List<Settings> clusters = List.of(Settings.of("open", "port=15901"),
				Settings.of("keyed", "port=15902", "secret=s3cret"));
		try (HostLan lan = new HostLan(2)) {
			List<JvmPeer> hosts = startAll(lan, 2, clusters);
			ClusterView[] linked = clusters.stream()
				.map((each) -> awaitUpOnce(each, hosts))
				.toArray(ClusterView[]::new);
			hosts.forEach(JvmPeer::forget);
			lan.run("no-tcp");
			lan.run("no-multicast", "all");
			ClusterView.assertNothingSeenFor(LONGER_THAN_DETECTION_TIME, linked);
		}
	}

	@Test
	void whenFirewallDropsMulticastShouldReportAProblemWithoutClosingLinks() {
		Settings links = Settings.of("links", "port=15901");
		try (HostLan lan = new HostLan(2)) {
			List<JvmPeer> hosts = startAll(lan, 2, List.of(links));
			ClusterView cluster = awaitUpOnce(links, hosts);
			hosts.forEach(JvmPeer::forget);
			lan.run("filter-multicast", 1);
			await().untilAsserted(() -> assertThat(hosts.get(0).status("links")).contains("health UP")
				.anyMatch(
						(line) -> line.startsWith("problem This node's own announcements on 'eth0' do not loop back")));
			ClusterView.assertNothingSeenFor(LONGER_THAN_DETECTION_TIME, cluster);
			assertThat(hosts.get(1).status("links")).contains("health UP")
				.noneMatch((line) -> line.startsWith("problem"));
			lan.run("heal");
			await().untilAsserted(() -> assertThat(hosts.get(0).status("links")).contains("health UP")
				.noneMatch((line) -> line.startsWith("problem")));
			cluster.assertNothingSeen(hosts, cluster.names(hosts));
		}
	}

	@Test
	void nodeOnTwoLansShouldStayConnectedOnOneLanWhenTheOtherLanFails() {
		Settings wide = Settings.of("wide", "port=15901", "secret=secret", "interfaces=10.77.0.0/24,10.78.0.0/24");
		try (HostLan lan = new HostLan(3)) {
			lan.run("plug", 1, 2);
			lan.run("plug", 3, 2);
			lan.run("unplug", 3, 1);
			List<JvmPeer> hosts = startAll(lan, 3, List.of(wide));
			ClusterView cluster = new ClusterView(wide.cluster(), hosts);
			JvmPeer both = hosts.get(0);
			List<JvmPeer> ends = hosts.subList(1, 3);
			await().until(
					() -> cluster.up(both).size() == 2 && ends.stream().allMatch((end) -> cluster.up(end).size() == 1));
			assertThat(cluster.names(hosts)).extracting((name) -> name.replaceFirst(".*@", ""))
				.containsExactly("10.77.0.1", "10.77.0.2", "10.78.0.3");
			assertThat(both.status("wide")).anyMatch((line) -> line.startsWith("interface eth0 10.77.0.1"))
				.anyMatch((line) -> line.startsWith("interface eth1 10.78.0.1"));

			hosts.forEach(JvmPeer::forget);
			long lost = HostCluster.now();
			lan.run("unplug", 1, 2);
			String far = cluster.names(hosts).get(2);
			cluster.assertSeen(lost, HostCluster.UNRESPONSIVE_WITHIN, List.of(both), List.of(far), "down UNRESPONSIVE");
			// Wait for the down event before restoring the interface. Otherwise a
			// liveness probe could get through, and the down reason would be LINK_CLOSED
			// instead of UNRESPONSIVE.
			cluster.assertSeen(lost, HostCluster.UNRESPONSIVE_WITHIN, hosts.subList(2, 3), cluster.names(List.of(both)),
					"down UNRESPONSIVE");
			assertThat(both.status("wide")).anyMatch((line) -> line.startsWith("problem No active interface"));
			long back = HostCluster.now();
			lan.run("plug", 1, 2);
			cluster.assertSeen(back, HostCluster.UP_WITHIN, List.of(both), List.of(far), "down UNRESPONSIVE", "up");
			cluster.assertSeen(back, HostCluster.UP_WITHIN, hosts.subList(2, 3), cluster.names(List.of(both)),
					"down UNRESPONSIVE", "up");
			cluster.assertNothingSeen(hosts.subList(0, 2), cluster.names(hosts.subList(0, 2)));
		}
	}

	/**
	 * A node that is configured for {@code eth0} must ignore datagrams that arrive on
	 * {@code eth1}. Linux delivers those datagrams to the node's socket if any other
	 * socket on the host has joined the same IPv6 multicast group on {@code eth1}.
	 */
	@Test
	void nodeOnTwoIpv6LansShouldDiscoverNodesOnlyOnItsConfiguredInterfaces() {
		String[] group = { "addr=ff15::6d61:6375", "port=15901", "mode=HEARTBEAT" };
		Settings near = Settings.of("near", group).with("interfaces=eth0");
		Settings far = Settings.of("far", group).with("interfaces=eth1");
		Settings both = Settings.of("both", group).with("interfaces=fd77::/64,fd78::/64");
		try (HostLan lan = new HostLan(3, "--ipv6")) {
			lan.run("plug", 1, 2);
			lan.run("plug", 3, 2);
			lan.run("unplug", 3, 1);
			JvmPeer middle = lan.start(1, join(List.of(near, both)));
			JvmPeer neighbour = lan.start(2, join(List.of(near)));
			JvmPeer farHost = lan.start(3, join(List.of(far)));
			await().untilAsserted(() -> {
				assertThat(middle.up("near")).containsExactlyInAnyOrder(middle.name("both"), neighbour.name("near"));
				assertThat(middle.up("both")).containsExactlyInAnyOrder(middle.name("near"), neighbour.name("near"),
						farHost.name("far"));
				assertThat(neighbour.up("near")).hasSize(2);
				assertThat(farHost.up("far")).containsExactly(middle.name("both"));
			});
			await().until(() -> middle.count("both", AnnouncementResult.OWN) >= 8);
			assertThat(middle.seen("near", farHost.name("far"))).isEmpty();
			assertThat(middle.count("both", AnnouncementResult.OWN))
				.as("the node receives each of its own announcements at most once")
				.isLessThanOrEqualTo(middle.count("both", AnnouncementResult.SENT));
		}
	}

	private static String[] join(List<Settings> clusters) {
		List<String> all = new ArrayList<>();
		for (Settings settings : clusters) {
			if (!all.isEmpty()) {
				all.add("--");
			}
			all.addAll(settings.settings);
		}
		return all.toArray(String[]::new);
	}

	private static List<JvmPeer> startAll(HostLan lan, int count, List<Settings> clusters) {
		List<JvmPeer> hosts = new ArrayList<>();
		for (int i = 1; i <= count; i++) {
			hosts.add(lan.start(i, join(clusters)));
		}
		return hosts;
	}

	private static ClusterView awaitUpOnce(Settings settings, List<JvmPeer> hosts) {
		ClusterView cluster = new ClusterView(settings.cluster, hosts);
		cluster.awaitUpOnce();
		return cluster;
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50));
	}

	/**
	 * The settings of a node.
	 */
	private record Settings(String cluster, List<String> settings) {

		/**
		 * Create the settings of a node in the given cluster. The cluster name is also
		 * used as the application name, which becomes part of the node name. This gives
		 * each node in a process a unique name.
		 */
		private static Settings of(String cluster, String... settings) {
			return new Settings(cluster, List.of("cluster=" + cluster, "app=" + cluster, INTERVAL)).with(settings);
		}

		private Settings with(String... further) {
			return new Settings(this.cluster, Stream.concat(this.settings.stream(), Arrays.stream(further)).toList());
		}

	}

}
