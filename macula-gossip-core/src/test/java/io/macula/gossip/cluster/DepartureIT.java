package io.macula.gossip.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how a node that has stopped or crashed is reported, both in the down event
 * and by {@code explain()}.
 */
@Timeout(60)
class DepartureIT {

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@EnumSource(ConnectionMode.class)
	void serviceShouldExplainWhyANodeLeftEvenAfterRemovingIt(ConnectionMode mode) {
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

	/**
	 * Each round stops one process with SIGTERM and kills a second process with SIGKILL.
	 * To run more than two rounds, set for example {@code -Dgossip.test.rounds=50}.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Requires(Unix.class)
	@Tag("slow")
	@Timeout(600)
	void downEventShouldBeGracefulAfterSigtermButNotAfterSigkill(boolean multicast) throws Exception {
		BlockingQueue<NodeDownEvent> events = new LinkedBlockingQueue<>();
		GossipClusterService a = this.cluster.linkedNode("a@127.0.0.1",
				(builder) -> builder.interval(Duration.ofMillis(1500)).listener(GossipListener.of((event) -> {
					if (event instanceof NodeDownEvent down) {
						events.add(down);
					}
				})));
		a.start();
		for (int i = 0; i < 2 * Integer.getInteger("gossip.test.rounds", 2); i++) {
			boolean graceful = i % 2 == 0;
			String discovery = multicast ? "port=" + this.cluster.port() : "peers=127.0.0.1:" + this.cluster.port();
			try (JvmPeer b = new JvmPeer(List.of(), "port=" + Loopback.freePort(), discovery,
					"epmd=" + this.cluster.epmdPort(), "ttl=0", "interfaces=127.0.0.1", "shutdown-hook=")) {
				Awaitility.await().pollInterval(Duration.ofMillis(5)).until(() -> !a.getConnected().isEmpty());
				b.signal(graceful ? "TERM" : "KILL");
				assertThat(events.take()).as("down event after the peer process was terminated in iteration %d", i)
					.returns(NodeDownReason.LINK_CLOSED, NodeDownEvent::getReason)
					.returns(graceful, NodeDownEvent::isGraceful)
					.returns(graceful ? "it was stopped normally" : "it has crashed or lost its connection",
							(event) -> event.getNode().lastError());
			}
		}
	}

	@Test
	void whenNodeWasKilledShouldExplainThatItsProcessMayHaveCrashed() throws Exception {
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
