package io.macula.gossip.cluster;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.node.DistributionNode;
import io.macula.gossip.fixture.TestCluster;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the membership of linked JVM nodes. A node is connected once both ends have
 * authenticated the link.
 */
@Timeout(60)
class LinkedClusterTests {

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
	void upEventShouldBePublishedOnceEachTimeANodeConnects() {
		GossipClusterService b = this.cluster.linkedNode("b@127.0.0.1");
		this.a.start();
		b.start();
		await().until(() -> this.a.getConnected().contains(B) && b.getConnected().size() == 1);
		assertThat(this.a.getStatus().connectionMode()).isEqualTo(ConnectionMode.DISTRIBUTION);
		assertThat(this.a.getStatus().problems()).isEmpty();
		assertThat(this.a.getLinkStatistics().succeeded() + b.getLinkStatistics().succeeded()).isPositive();
		b.stop();
		await().until(() -> this.recorder.events.size() == 3);
		assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent b@127.0.0.1", "NodeUpEvent b@127.0.0.1",
				"NodeDownEvent b@127.0.0.1 LINK_CLOSED");
		b.start();
		await().until(() -> this.recorder.events.size() == 4);
		assertThat(this.recorder.events).endsWith("NodeUpEvent b@127.0.0.1");
	}

	@Test
	void fiveNodesShouldFormAFullMeshWithoutDuplicateUpEvents() {
		List<GossipClusterService> nodes = List.of(this.a, this.cluster.linkedNode("b@127.0.0.1"),
				this.cluster.linkedNode("c@127.0.0.1"), this.cluster.linkedNode("d@127.0.0.1"),
				this.cluster.linkedNode("e@127.0.0.1"));
		nodes.forEach(GossipClusterService::start);
		await().until(() -> nodes.stream().allMatch((node) -> node.getConnected().size() == 4));
		await().until(() -> this.recorder.events.size() == 8);
		assertThat(this.recorder.events.stream().filter((event) -> event.startsWith("NodeUp")).distinct()).hasSize(4);
	}

	@Test
	void nodeShouldReportAllLinkedNodesAsDownWhenItStops() {
		GossipClusterService b = this.cluster.linkedNode("b@127.0.0.1");
		this.a.start();
		b.start();
		await().until(() -> this.a.getConnected().contains(B));
		this.a.stop();
		assertThat(this.recorder.events).endsWith("NodeDownEvent b@127.0.0.1 STOPPED");
		assertThat(this.recorder.events).hasSize(3);
	}

	@Test
	void remoteNodeShouldStayUpWithoutAnnouncementsWhileItAnswersProbes() throws Exception {
		this.a.start();
		await().until(() -> this.a.getAnnouncementCount(AnnouncementResult.SENT) > 0);
		try (DistributionNode silent = this.cluster.distributionNode(B)) {
			silent.start();
			silent.connect(NodeName.of("a@127.0.0.1"), null);
			await().until(() -> this.a.getConnected().contains(B));
			long sent = this.a.getAnnouncementCount(AnnouncementResult.SENT);
			await().until(() -> this.a.getAnnouncementCount(AnnouncementResult.SENT) > sent + 20);
			assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent b@127.0.0.1",
					"NodeUpEvent b@127.0.0.1");
		}
		await().until(() -> this.recorder.events.contains("NodeDownEvent b@127.0.0.1 LINK_CLOSED"));
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10));
	}

}
