package io.macula.gossip.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipPeer;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the conditions under which nodes exchange their peer lists. Each node has its
 * own port, so the nodes cannot find each other by multicast.
 */
@Timeout(60)
class PeerExchangeTests {

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void authenticatedNodesShouldFindEachOtherThroughOneSharedPeer() {
		List<GossipClusterService> nodes = startNodesWithOneSeed((builder) -> builder);
		Awaitility.await().until(() -> TestCluster.isFullMesh(nodes, (name) -> false));
		Awaitility.await()
			.untilAsserted(() -> assertThat(nodes.get(1).getLearnedPeers()).extracting(GossipPeer::name)
				.containsExactly("c@127.0.0.1"));
	}

	@Test
	void whenClusterIsOpenShouldNotExchangePeers() {
		assertOnlyTheSeedIsKnown(
				startNodesWithOneSeed((builder) -> builder.links((links) -> links.setCookie("macula"))));
	}

	@Test
	void whenPeerExchangeIsDisabledShouldNotExchangePeers() {
		assertOnlyTheSeedIsKnown(startNodesWithOneSeed((builder) -> builder.peerExchange(false)));
	}

	private static void assertOnlyTheSeedIsKnown(List<GossipClusterService> nodes) {
		Awaitility.await()
			.until(() -> nodes.get(0).getConnected().size() == 2 && !nodes.get(1).getConnected().isEmpty());
		Awaitility.await().during(TestCluster.INTERVAL.multipliedBy(10)).untilAsserted(() -> {
			assertThat(nodes.get(1).getDiscovered()).containsExactly(NodeName.of("a@127.0.0.1"));
			assertThat(nodes.get(1).getLearnedPeers()).isEmpty();
		});
	}

	private List<GossipClusterService> startNodesWithOneSeed(UnaryOperator<GossipClusterBuilder> settings) {
		List<GossipClusterService> nodes = new ArrayList<>(List.of(this.cluster.linkedNode("a@127.0.0.1", settings)));
		for (String name : List.of("b@127.0.0.1", "c@127.0.0.1")) {
			nodes.add(this.cluster.linkedNode(name,
					(builder) -> settings.apply(builder)
						.port(Loopback.freePort())
						.peers(List.of("127.0.0.1:" + this.cluster.port()))));
		}
		nodes.forEach(GossipClusterService::start);
		return nodes;
	}

}
