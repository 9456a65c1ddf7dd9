package io.macula.gossip.lan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for hosts whose default route does not lead to the other nodes.
 */
@Tag("slow")
@Timeout(120)
@Requires(Lan.Possible.class)
class InterfaceLayoutIT {

	private final HostLan lan = new HostLan(2);

	@TempDir
	private Path directory;

	@AfterEach
	void close() {
		this.lan.close();
	}

	@Test
	void nodeNameShouldUseTheOverlayAddressWhenPeersAreOnAnOverlayNetwork() throws IOException {
		Path hosts = swarm("10.77.0.1 tasks.app\n10.77.0.2 tasks.app\n");
		JvmPeer a = this.lan.start(1, hosts, "secret=hush", "peers=tasks.app");
		JvmPeer b = this.lan.start(2, hosts, "secret=hush", "peers=tasks.app");
		a.awaitStatus("member", "@10.77.0.2 CONNECTED");
		b.awaitStatus("interface eth0 10.77.0.2", "peers");
		assertThat(a.reports("renamed")).isEmpty();
	}

	@Test
	void nodeShouldSwitchToTheOverlayNetworkOnceDnsResolvesItsPeers() throws IOException {
		Path hosts = swarm("");
		JvmPeer a = this.lan.start(1, hosts, "secret=hush", "peers=tasks.app");
		JvmPeer b = this.lan.start(2, hosts, "secret=hush", "peers=tasks.app");
		a.awaitStatus("interface eth1");
		b.awaitStatus("interface eth1");
		Files.writeString(hosts, "10.77.0.1 tasks.app\n10.77.0.2 tasks.app\n");
		a.awaitStatus("member", "@10.77.0.2 CONNECTED");
		b.awaitStatus("member", "@10.77.0.1 CONNECTED");
	}

	@Test
	void whenAVpnRoutesAllTrafficShouldStillUseTheLanInterface() {
		shell(1, "ip link add tap0 type veth peer name server && ip link set server up && ip link set tap0 up && ip address add 10.8.0.2/24 dev tap0"
				+ " && ip route add 0.0.0.0/1 via 10.8.0.1 && ip route add 128.0.0.0/1 via 10.8.0.1");
		JvmPeer a = this.lan.start(1, "secret=hush");
		this.lan.start(2, "secret=hush");
		a.awaitStatus("interface eth0 10.77.0.1", "tap0");
		a.awaitStatus("member", "@10.77.0.2 CONNECTED");
	}

	@Test
	void whenAnInterfaceHasSeveralAddressesShouldUseItsPrimaryAddress() {
		shell(2, "ip address add 10.77.0.200/24 dev eth0 && ip address add 10.1.0.1/32 dev eth0");
		JvmPeer a = this.lan.start(1, "secret=hush");
		JvmPeer b = this.lan.start(2, "secret=hush");
		a.awaitStatus("member", "@10.77.0.2 CONNECTED");
		shell(2, "ip address delete 10.77.0.200/24 dev eth0 && ip address add 10.0.0.1/24 dev eth0");
		Awaitility.await()
			.during(Duration.ofSeconds(7))
			.atMost(Duration.ofSeconds(20))
			.until(() -> b.reports("renamed").isEmpty());
		assertThat(a.seen(b.name())).hasSize(1);
	}

	/**
	 * Simulate a Docker Swarm network and return its hosts file. {@code eth0} becomes an
	 * overlay network without multicast. The default route uses {@code eth1}, which does
	 * not reach other hosts.
	 */
	private Path swarm(String hosts) throws IOException {
		this.lan.run("no-multicast", "all");
		for (int host = 1; host <= 2; host++) {
			shell(host, "ip link add eth1 type veth peer name gateway && ip link set gateway up && ip link set eth1 up"
					+ " && ip address add 172.18.0.3/16 dev eth1 && ip route add default via 172.18.0.1");
		}
		return Files.writeString(this.directory.resolve("hosts"), hosts);
	}

	private void shell(int host, String command) {
		this.lan.run("exec", host, "sh", "-c", command);
	}

}
