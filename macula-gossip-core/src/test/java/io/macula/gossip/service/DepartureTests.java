package io.macula.gossip.service;

import java.time.Duration;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how a node that has gone is explained.
 */
@Timeout(60)
class DepartureTests {

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@EnumSource(ConnectionMode.class)
	void whenANodeWasStoppedShouldSaySoEvenAfterItIsForgotten(ConnectionMode mode) {
		GossipClusterService a = this.cluster.linkedNode("a@127.0.0.1", (builder) -> builder.connectionMode(mode));
		GossipClusterService b = this.cluster.linkedNode(B.value(), (builder) -> builder.connectionMode(mode));
		this.cluster.startAndAwaitFullMesh();
		b.stop();
		Awaitility.await().until(() -> a.getConnected().isEmpty());
		Awaitility.await().pollInterval(Duration.ofMillis(20)).until(() -> {
			a.getNode(B).ifPresent((node) -> assertThat(node.lastError()).contains("stopped normally"));
			return a.getNode(B).isEmpty();
		});
		assertThat(a.explain(B)).singleElement().asString().contains("stopped normally");
	}

	@Test
	void whenANodeWasKilledShouldSayThatItsLinkClosed() throws Exception {
		GossipClusterService a = this.cluster.linkedNode("a@127.0.0.1",
				(builder) -> builder.interval(Duration.ofMillis(1500)));
		a.start();
		try (JvmPeer b = JvmPeer.onLoopback(B.value(), this.cluster.port(), this.cluster.epmdPort())) {
			Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> a.getConnected().contains(B));
			b.kill();
			Awaitility.await()
				.untilAsserted(() -> assertThat(a.explain(B)).singleElement()
					.asString()
					.contains("1) its process crashed")
					.doesNotContain("EPMD", "normally"));
		}
	}

}
