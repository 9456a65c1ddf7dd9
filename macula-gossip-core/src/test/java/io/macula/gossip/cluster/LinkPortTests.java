package io.macula.gossip.cluster;

import java.net.ServerSocket;
import java.time.Duration;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectTo;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the TCP port on which a JVM node accepts links: how the node opens the port,
 * and how other nodes find the port.
 */
@Timeout(60)
class LinkPortTests {

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@NullSource
	@ValueSource(strings = "cookie")
	void jvmNodesShouldLinkWithoutEpmd(@Nullable String cookie) {
		UnaryOperator<GossipClusterBuilder> withoutEpmd = (builder) -> builder.links((links) -> {
			links.setEmbeddedEpmd(false);
			links.setCookie(cookie);
		});
		GossipClusterService first = this.cluster.linkedNode("first@127.0.0.1", withoutEpmd);
		GossipClusterService second = this.cluster.linkedNode("second@127.0.0.1", withoutEpmd);
		first.start();
		second.start();
		await().until(() -> first.getConnected().size() == 1 && second.getConnected().size() == 1);
		second.stop();
		await().until(() -> first.getConnected().isEmpty());
		second.start();
		await().until(() -> first.getConnected().size() == 1 && second.getConnected().size() == 1);
	}

	@Test
	void whenEpmdIsRequiredButNotRunningShouldReportAProblem() {
		GossipClusterService node = this.cluster.linkedNode("first@127.0.0.1", (builder) -> builder.links((links) -> {
			links.setEmbeddedEpmd(false);
			links.setConnectTo(ConnectTo.ANNOUNCED);
		}));
		node.start();
		await().untilAsserted(() -> assertThat(node.getStatus().problems())
			.anyMatch((problem) -> problem.contains("not registered with EPMD")));
	}

	@Test
	void startShouldThrowWhileTheLinkPortIsInUse() throws Exception {
		try (ServerSocket taken = new ServerSocket(Loopback.freePort())) {
			GossipClusterService b = this.cluster.linkedNode("b@127.0.0.1",
					(builder) -> builder.links((links) -> links.setPort(taken.getLocalPort())));
			assertThatExceptionOfType(GossipConfigurationException.class).isThrownBy(b::start)
				.withMessageStartingWith(
						"distribution.port: Links cannot be accepted on TCP port " + taken.getLocalPort());
			assertThat(b.isRunning()).isFalse();
			taken.close();
			b.start();
			assertThat(b.isRunning()).isTrue();
		}
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10));
	}

}
