package io.macula.gossip.lan;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for hosts behind stateful firewalls that open only the documented ports.
 */
@Tag("slow")
@Timeout(90)
@Requires(Lan.Possible.class)
class FirewallIT {

	private final HostLan lan = new HostLan(2);

	@AfterEach
	void close() {
		this.lan.close();
	}

	@ParameterizedTest
	@EnumSource(ConnectionMode.class)
	void twoNodesShouldConnectWhenOnlyOneListsTheOtherAsAPeer(ConnectionMode mode) throws Exception {
		this.lan.run("no-multicast", "all");
		this.lan.run("firewall", 1, "45892", "9100");
		this.lan.run("firewall", 2, "45892", "9100");
		JvmPeer a = this.lan.start(1, "name=a@10.77.0.1", "mode=" + mode, "secret=hush", "link-port=9100",
				"peers=10.77.0.2");
		JvmPeer b = this.lan.start(2, "name=b@10.77.0.2", "mode=" + mode, "secret=hush", "link-port=9100");
		a.awaitUp("b@10.77.0.2");
		b.awaitUp("a@10.77.0.1");
		b.stop();
		a.awaitUp();
		assertThat(a.seen("b@10.77.0.2")).last().asString().containsAnyOf("LEFT", "LINK_CLOSED");
	}

	@Test
	void bothNodesShouldReportAnMtuProblemWhenTheNetworkDropsLargePackets() {
		this.lan.run("drop-large", 1400);
		JvmPeer a = this.lan.start(1, "name=a@10.77.0.1", "secret=hush", "tick-time=10000");
		JvmPeer b = this.lan.start(2, "name=b@10.77.0.2", "secret=hush", "tick-time=10000", "metadata-bytes=1800");
		a.awaitStatus("member b@10.77.0.2 DISCOVERED", "received no data", "MTU");
		for (JvmPeer node : List.of(a, b)) {
			Awaitility.await()
				.untilAsserted(() -> assertThat(node.log())
					.anyMatch((line) -> line.contains("has stalled") && line.contains("MTU")));
		}

		// Wait until the link has closed and reopened, then verify that the status still
		// shows the MTU error
		Awaitility.await().atMost(Duration.ofSeconds(40)).until(() -> b.seen("a@10.77.0.1").size() >= 3);
		assertThat(a.status()).anyMatch((line) -> line.startsWith("member b@") && line.contains("MTU"));

		this.lan.run("heal");
		a.awaitUp("b@10.77.0.2");
		assertThat(a.status()).contains("member b@10.77.0.2 CONNECTED");
	}

}
