package io.macula.gossip.lan;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for nodes behind address translation: in a container with published ports, or
 * behind a sidecar proxy. Hosts 4 to 6 of the simulated LAN act as the containers.
 */
@Tag("slow")
@Timeout(120)
@Requires(Lan.Possible.class)
class TranslatedAddressIT {

	private final HostLan lan = new HostLan(6);

	@AfterEach
	void close() {
		this.lan.close();
	}

	@Test
	void nodesInContainersShouldLinkThroughRemappedPorts() {
		this.lan.run("container", 1, 4, "udp:31000:45892", "tcp:31001:9100");
		this.lan.run("container", 2, 5, "udp:32000:45892", "tcp:32001:9100");
		// The peer list includes both nodes, so each node also receives its own
		// announcements. They must not count as a name conflict.
		String peers = "peers=10.77.0.1:31000,10.77.0.2:32000";
		JvmPeer a = container(4, 1, 31000, peers);
		JvmPeer b = container(5, 2, 32000, peers);
		a.awaitStatus("member", "@10.77.0.2 CONNECTED");
		b.awaitStatus("member", "@10.77.0.1 CONNECTED");
		assertThat(a.name()).endsWith("@10.77.0.1");
		assertThat(a.status()).contains("health UP", "count CONFLICT 0", "address " + b.name() + " 10.77.0.2");
	}

	@Test
	void whenContainerPortIsRemappedShouldSuggestAdvertisedPortProperty() {
		this.lan.run("container", 1, 4, "udp:45892:45892", "tcp:31001:9100");
		this.lan.run("container", 2, 5, "udp:45892:45892", "tcp:31001:9100");
		JvmPeer a = this.lan.start(4, "name=a@10.77.0.1", "secret=hush", "link-port=9100", "peers=10.77.0.2");
		this.lan.start(5, "name=b@10.77.0.2", "secret=hush", "link-port=9100", "peers=10.77.0.1");
		a.awaitStatus("member b@10.77.0.2 DISCOVERED", "port 9100", "connection refused",
				"1) its port or address is translated", "macula.gossip.distribution.advertised-port");
	}

	@Test
	void whenContainerAddressIsUnreachableShouldSuggestAdvertisedHostProperty() {
		this.lan.run("container", 1, 4, "udp:45892:45892", "tcp:9100:9100");
		this.lan.run("container", 2, 5, "udp:45892:45892", "tcp:9100:9100");
		JvmPeer a = this.lan.start(4, "secret=hush", "link-port=9100", "peers=10.77.0.2");
		this.lan.start(5, "secret=hush", "link-port=9100", "peers=10.77.0.1");
		a.awaitStatus("member", "came from 10.77.0.2", "172.17.0.5", "macula.gossip.advertised-host");
	}

	@Test
	void nodeBehindASidecarProxyShouldBeListedWithItsOwnAddress() {
		// Simulate a sidecar proxy. The firewall forces node b to open the link, and NAT
		// makes node a see that connection as coming from 127.0.0.6.
		this.lan.run("firewall", 2, "45892", "1");
		this.lan.run("exec", 1, "nft",
				"add table ip nat; add chain ip nat sidecar { type nat hook input priority 100; }; "
						+ "add rule ip nat sidecar iifname eth0 tcp dport 9100 snat to 127.0.0.6");
		this.lan.run("exec", 1, "sh", "-c", "echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet");
		JvmPeer a = this.lan.start(1, "name=a@10.77.0.1", "secret=hush", "link-port=9100");
		this.lan.start(2, "name=b@10.77.0.2", "secret=hush");
		a.awaitUp("b@10.77.0.2");
		assertThat(this.lan.run("exec", 1, "ss", "-tn")).contains("127.0.0.6");
		a.awaitStatus("address b@10.77.0.2 10.77.0.2");
		assertThat(a.status()).contains("address trusted b@10.77.0.2 10.77.0.2");
	}

	private JvmPeer container(int container, int host, int port, String peers) {
		return this.lan.start(container, "secret=hush", "link-port=9100", "advertised-host=10.77.0." + host,
				"advertised-port=" + port, "advertised-link-port=" + (port + 1), peers);
	}

}
