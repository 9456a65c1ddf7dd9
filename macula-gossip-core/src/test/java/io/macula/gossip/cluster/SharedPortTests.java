package io.macula.gossip.cluster;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a node whose UDP port is already bound for unicast by another program. On
 * macOS, this happens when the Erlang module {@code macula_cluster_gossip} runs on the
 * same host. These tests reproduce it on Linux by binding a socket to the loopback
 * address.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems let a wildcard socket share a port with a specific one")
@ExtendWith(OutputCaptureExtension.class)
class SharedPortTests {

	private final TestCluster cluster = new TestCluster();

	private DatagramSocket otherProgram;

	@BeforeEach
	void holdPort() throws IOException {
		this.otherProgram = new DatagramSocket(new InetSocketAddress("127.0.0.1", this.cluster.port()));
	}

	@AfterEach
	void close() {
		this.cluster.close();
		this.otherProgram.close();
	}

	@Test
	void whenUnicastPortIsTakenShouldLogThatOnlyMulticastIsUsed(CapturedOutput output) {
		UnaryOperator<GossipClusterBuilder> linked = (builder) -> builder.connectionMode(ConnectionMode.DISTRIBUTION)
			.secret("a long random text");
		GossipClusterService a = this.cluster.node("a@127.0.0.1", linked);
		GossipClusterService b = this.cluster.node("b@127.0.0.1", linked);
		a.start();
		b.start();
		Awaitility.await().until(() -> a.getConnected().contains(b.getNodeName()));
		assertThat(output).contains("UDP port " + this.cluster.port(), "multicast only", "macula.gossip.peers");
	}

	@Test
	void whenUnicastPortIsTakenAndPeersAreConfiguredShouldFailToStart() {
		GossipClusterService a = this.cluster.node("a@127.0.0.1", (builder) -> builder.peers(List.of("127.0.0.1")));
		assertThatExceptionOfType(GossipConfigurationException.class).isThrownBy(a::start)
			.withMessageContainingAll("UDP port " + this.cluster.port(), "macula.gossip.peers");
		assertThat(a.isRunning()).isFalse();
	}

}
