package io.macula.gossip.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.diagnostics.ClusterHealth;
import io.macula.gossip.testing.Stopwatch;
import io.macula.gossip.testing.WireScript;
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

/**
 * Tests for two running nodes with the same name on one host. The first node stays in the
 * cluster. The second node reports the conflict and cannot join until the first node
 * stops.
 */
@Timeout(60)
class DuplicateNameIT {

	private static final NodeName NAME = NodeName.of("a@127.0.0.1");

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder witnessed = new TestCluster.Recorder();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenNameIsInUseShouldRefuseTheSecondNodeUntilTheFirstStops() {
		GossipClusterService first = node(NAME.value(), new TestCluster.Recorder());
		GossipClusterService witness = node("witness@127.0.0.1", this.witnessed);
		TestCluster.Recorder seenBySecond = new TestCluster.Recorder();
		GossipClusterService second = node(NAME.value(), seenBySecond);
		first.start();
		witness.start();
		await().until(() -> first.getConnected().size() == 1 && witness.getConnected().size() == 1);
		Stopwatch started = Stopwatch.start();
		second.start();
		await().untilAsserted(() -> assertThat(second.getStatus().problems()).singleElement()
			.asString()
			.startsWith("Another node on this host has the same name")
			.contains("name"));
		started.printElapsed("The node with the duplicate name reported health DOWN");
		assertThat(new ClusterHealth(second, 0).check().status()).isEqualTo("DOWN");
		assertThat(new ClusterHealth(first, 0).check().status()).isEqualTo("UP");
		assertThat(first.getAnnouncementCount(AnnouncementResult.CONFLICT)).isPositive();
		assertThat(second.getConnected()).isEmpty();
		assertThat(this.witnessed.events).containsExactly("NodeDiscoveredEvent " + NAME, "NodeUpEvent " + NAME);

		Stopwatch stopped = Stopwatch.start();
		first.stop();
		await().until(() -> second.getConnected().equals(Set.of(witness.getNodeName()))
				&& second.getStatus().problems().isEmpty());
		stopped.printElapsed("The node with the duplicate name was linked and healthy");
		await().until(() -> this.witnessed.events.size() == 4);
		assertThat(this.witnessed.events).endsWith("NodeDownEvent " + NAME + " LINK_CLOSED", "NodeUpEvent " + NAME);
	}

	/**
	 * If two nodes on one host have the same name, a joining node must link to the one
	 * that started first. The announcements of both nodes have the same name and source
	 * address, so the joining node cannot use them to choose.
	 */
	@ParameterizedTest
	@NullSource
	@ValueSource(strings = "cookie")
	void newNodesShouldLinkToTheOlderNodeWhenTwoNodesShareAName(@Nullable String cookie) throws Exception {
		GossipClusterService first = nodeWithLongInterval(NAME.value(), cookie);
		GossipClusterService second = nodeWithLongInterval(NAME.value(), cookie);
		first.start();
		try (WireScript epmd = new WireScript(this.cluster.epmdPort())) {
			await().until(() -> epmd.isRegistered(NAME.localPart()));
		}
		second.start();
		await().until(() -> !second.getStatus().problems().isEmpty());
		List<GossipClusterService> newcomers = new ArrayList<>();
		for (int i = 1; i <= 12; i++) {
			newcomers.add(nodeWithLongInterval("n" + i + "@127.0.0.1", cookie));
		}
		newcomers.forEach(GossipClusterService::start);
		await().until(() -> first.getConnected().size() == newcomers.size());
		assertThat(second.getConnected()).isEmpty();
	}

	private GossipClusterService node(String name, TestCluster.Recorder recorder) {
		return node(name, "cookie", (builder) -> builder.listener(recorder));
	}

	/**
	 * Create a node with a long announcement interval. A node forgets a name conflict
	 * after three intervals without a conflicting announcement. With a short interval, a
	 * brief pause of the test machine could make the node forget the conflict too early.
	 */
	private GossipClusterService nodeWithLongInterval(String name, @Nullable String cookie) {
		return node(name, cookie, (builder) -> builder.interval(Duration.ofSeconds(1)));
	}

	private GossipClusterService node(String name, @Nullable String cookie, UnaryOperator<GossipClusterBuilder> more) {
		return this.cluster.linkedNode(name,
				(builder) -> more.apply(builder).links((links) -> links.setCookie(cookie)));
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(15)).pollInterval(Duration.ofMillis(20));
	}

}
