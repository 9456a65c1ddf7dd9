package io.macula.gossip.lan;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for nodes that cannot use multicast and have only one configured peer, the seed.
 * They learn the addresses of the other nodes from the seed.
 */
@Tag("slow")
@Timeout(180)
@Requires(Lan.Possible.class)
class OneSeedIT {

	private final HostLan lan = new HostLan(6);

	@AfterEach
	void close() {
		this.lan.close();
	}

	@Test
	void nodesShouldRecoverFromAPartitionAfterTheirOnlySeedHasStopped() throws Exception {
		this.lan.run("no-multicast", "all");
		for (int host = 1; host <= 3; host++) {
			this.lan.run("firewall", host, "45892", "9100");
		}
		JvmPeer seed = vm(1);
		JvmPeer b = vm(2);
		JvmPeer c = vm(3);
		b.awaitUp("n1@10.77.0.1", "n3@10.77.0.3");
		b.awaitStatus("learned n3@10.77.0.3");
		seed.stop();
		b.awaitUp("n3@10.77.0.3");

		this.lan.run("partition", "2", "3");
		// Wait until each node has dropped the other from its table and stopped
		// redialling
		awaitAbsent(b, "member ");
		awaitAbsent(c, "member ");
		this.lan.run("heal");
		this.lan.run("no-multicast", "all");
		b.awaitUp("n3@10.77.0.3");

		c.stop();
		awaitAbsent(b, "learned ");
	}

	@Test
	void twoContainersShouldFindEachOtherThroughTheSameConfiguredPeer() {
		this.lan.run("container", 2, 5, "udp:32000:45892", "tcp:32001:9100");
		this.lan.run("container", 3, 6, "udp:33000:45892", "tcp:33001:9100");
		vm(1);
		JvmPeer b = this.lan.start(5, "secret=hush", "peers=10.77.0.1", "link-port=9100", "advertised-host=10.77.0.2",
				"advertised-port=32000", "advertised-link-port=32001");
		this.lan.start(6, "secret=hush", "peers=10.77.0.1", "link-port=9100", "advertised-host=10.77.0.3",
				"advertised-port=33000", "advertised-link-port=33001");
		b.awaitStatus("member", "@10.77.0.3 CONNECTED");
	}

	@Test
	void whenMulticastWorksAndMembershipIsStableShouldSendNoUnicastPackets() {
		List<JvmPeer> nodes = IntStream.rangeClosed(1, 3)
			.mapToObj((host) -> this.lan.start(host, "name=n" + host + "@10.77.0." + host, "secret=hush"))
			.toList();
		nodes.get(0).awaitUp("n2@10.77.0.2", "n3@10.77.0.3");
		nodes.get(1).awaitUp("n1@10.77.0.1", "n3@10.77.0.3");
		this.lan.run("exec", 1, "nft",
				"add table ip count; add chain ip count out { type filter hook output priority 0; }; add counter ip count unicast; "
						+ "add rule ip count out ip daddr 10.77.0.0/24 counter name unicast");
		// Wait until no unicast packet has been sent for 4.5 s. Links do send unicast
		// keep-alives, but only every 15 s, so the 4.5 s fit between two keep-alives.
		Awaitility.await()
			.during(Duration.ofMillis(4500))
			.atMost(Duration.ofSeconds(60))
			.pollInterval(Duration.ofMillis(500))
			.until(() -> this.lan.run("exec", 1, "nft", "reset counter ip count unicast").contains("packets 0 "));
		assertThat(nodes.get(0).status()).noneMatch((line) -> line.startsWith("learned"));
	}

	private JvmPeer vm(int host) {
		return this.lan.start(host, "name=n" + host + "@10.77.0." + host, "secret=hush", "link-port=9100",
				"interval=500", "peers=10.77.0.1");
	}

	private static void awaitAbsent(JvmPeer node, String prefix) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(60))
			.pollInterval(Duration.ofMillis(200))
			.untilAsserted(() -> assertThat(node.status()).noneMatch((line) -> line.startsWith(prefix)));
	}

}
