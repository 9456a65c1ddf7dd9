package io.macula.gossip.security;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for nodes that share a key but have different {@code environment} settings.
 */
@ExtendWith(OutputCaptureExtension.class)
class EnvironmentTests {

	private static final Duration QUIET = TestCluster.INTERVAL.multipliedBy(25);

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder events = new TestCluster.Recorder();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenTwoNodesHaveDifferentEnvironmentsShouldRefuseTheLinkWithoutRetrying() {
		GossipClusterService production = start("a",
				(builder) -> builder.environment("production").listener(this.events));
		GossipClusterService staging = start("b", (builder) -> builder.environment("staging").listener(this.events));
		awaitRefusal(production, staging);
		awaitRefusal(staging, production);
		long attempts = attempts(production) + attempts(staging);
		Awaitility.await().during(QUIET).until(() -> attempts(production) + attempts(staging) <= attempts + 1);
		assertThat(this.events.events).allMatch((event) -> event.startsWith("NodeDiscoveredEvent"));
		assertThat(production.isConnecting()).isFalse();
		assertThat(production.getLearnedPeers()).isEmpty();

		staging.stop();
		start("b", (builder) -> builder.environment("production"));
		Awaitility.await().until(() -> production.getConnected().size() == 1);
	}

	@Test
	void nodesInDifferentEnvironmentsShouldNotDiscoverEachOtherThroughASharedPeer(CapturedOutput output) {
		GossipClusterService seed = start("seed", (builder) -> builder);
		GossipClusterService first = seeded("a", "production");
		GossipClusterService second = seeded("b", "production");
		GossipClusterService staging = seeded("c", "staging");
		Awaitility.await().until(() -> seed.getConnected().size() == 3 && first.getConnected().size() == 2);
		Awaitility.await().during(QUIET).untilAsserted(() -> {
			assertThat(first.getDiscovered()).containsExactlyInAnyOrder(seed.getNodeName(), second.getNodeName());
			assertThat(staging.getDiscovered()).containsExactly(seed.getNodeName());
		});
		assertThat(output.getOut()).containsOnlyOnce("linked with the environments [production, staging]");
	}

	@Test
	void environmentSettingShouldBeRejectedWhenInvalidOrUsedInHeartbeatMode() {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> start("a", (builder) -> builder.environment("two words")))
			.withMessageContaining("environment");
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> this.cluster.node("a@127.0.0.1", (builder) -> builder.environment("staging")))
			.withMessageContaining("heartbeat");
	}

	private static void awaitRefusal(GossipClusterService at, GossipClusterService of) {
		Awaitility.await()
			.untilAsserted(() -> assertThat(at.explain(of.getNodeName())).asString()
				.contains("macula.gossip.environment", "'staging'", "'production'"));
	}

	private static long attempts(GossipClusterService service) {
		return service.getLinkStatistics().succeeded() + service.getLinkStatistics().failed();
	}

	private GossipClusterService seeded(String name, String environment) {
		return start(name,
				(builder) -> builder.environment(environment)
					.port(Loopback.freePort())
					.peers(List.of("127.0.0.1:" + this.cluster.port())));
	}

	private GossipClusterService start(String name, UnaryOperator<GossipClusterBuilder> settings) {
		GossipClusterService service = this.cluster.linkedNode(name + "@127.0.0.1", settings);
		service.start();
		return service;
	}

}
