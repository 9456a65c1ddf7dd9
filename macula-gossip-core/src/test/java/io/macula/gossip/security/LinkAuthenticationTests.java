package io.macula.gossip.security;

import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for which nodes may link: cookies, secrets and forged announcements.
 */
@Timeout(60)
class LinkAuthenticationTests {

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final GossipClusterService a = this.cluster.linkedNode("a@127.0.0.1",
			(builder) -> builder.listener(this.recorder));

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void droppedHandshakeCounterShouldKeepItsValueWhenTheNodeRestarts() throws Exception {
		this.a.start();
		try (WireScript script = new WireScript(this.cluster.epmdPort())) {
			connectManyTimes(script);
			await().until(() -> droppedHandshakes() > 0);
			this.a.stop();
			long before = droppedHandshakes();
			assertThat(before).isPositive();
			this.a.start();
			assertThat(droppedHandshakes()).isGreaterThanOrEqualTo(before);
			connectManyTimes(script);
			await().until(() -> droppedHandshakes() > before);
		}
	}

	private void connectManyTimes(WireScript script) throws Exception {
		await().until(() -> this.a.getStatus().problems().isEmpty());
		int port = script.portOf("a");
		for (int i = 0; i < 200; i++) {
			script.connect(port);
		}
	}

	private long droppedHandshakes() {
		return this.a.getLinkStatistics().droppedHandshakes();
	}

	@Test
	void nodeShouldReportACookieErrorWhenTheRemoteNodeHasADifferentCookie() {
		GossipClusterService b = this.cluster.linkedNode("b@127.0.0.1",
				(builder) -> builder.links((links) -> links.setCookie("another")));
		this.a.start();
		b.start();
		await().until(() -> lastError(this.a, B).contains("cookie"));
		assertThat(this.a.getNode(B).orElseThrow().state()).isEqualTo(NodeState.DISCOVERED);
		assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent b@127.0.0.1");
	}

	@Test
	void nodesShouldLinkWhenTheNodeWithTheNewCookieStillAcceptsTheOldCookie() {
		GossipClusterService b = this.cluster.linkedNode("b@127.0.0.1", (builder) -> builder.links((links) -> {
			links.setCookie("new");
			links.setAcceptedCookies(List.of("cookie"));
		}));
		this.a.start();
		b.start();
		await().until(() -> this.a.getConnected().contains(B) && b.getConnected().size() == 1);
	}

	@Test
	void nodesWithDifferentSecretsShouldLinkWhenEachAcceptsBothSecrets() {
		GossipClusterService before = rotating("before@127.0.0.1", "old", List.of("new"));
		GossipClusterService after = rotating("after@127.0.0.1", "new", List.of("old"));
		before.start();
		after.start();
		await().until(() -> before.getConnected().size() == 1 && after.getConnected().size() == 1);
	}

	private GossipClusterService rotating(String name, String secret, List<String> accepted) {
		return this.cluster.linkedNode(name,
				(builder) -> builder.secret(secret).acceptedSecrets(accepted).links((links) -> links.setCookie(null)));
	}

	@Test
	void whenAnnouncementIsForgedShouldNotReportTheAnnouncedNodeUp() throws Exception {
		this.a.start();
		NodeName ghost = NodeName.of("ghost@127.0.0.1");
		await().until(() -> {
			announce("ghost@127.0.0.1");
			return !lastError(this.a, ghost).isEmpty();
		});
		assertThat(lastError(this.a, ghost)).contains("did not answer the UDP challenge");
		assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent ghost@127.0.0.1");
	}

	@Test
	void whenAnnouncedHostDiffersFromTheSourceAddressShouldNotDial() throws Exception {
		this.a.start();
		NodeName elsewhere = NodeName.of("x@203.0.113.9");
		await().until(() -> {
			announce("x@203.0.113.9");
			return !lastError(this.a, elsewhere).isEmpty();
		});
		assertThat(lastError(this.a, elsewhere)).contains("came from 127.0.0.1", "its host is 203.0.113.9",
				"macula.gossip.interfaces");
	}

	private String lastError(GossipClusterService service, NodeName node) {
		return service.getNode(node).map(GossipNode::lastError).orElse("");
	}

	private void announce(String name) throws Exception {
		try (DatagramChannel sender = Loopback.openSender()) {
			Loopback.send(sender, this.cluster.port(), ("MACULA_GOSSIP:" + name).getBytes(StandardCharsets.UTF_8));
		}
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10));
	}

}
