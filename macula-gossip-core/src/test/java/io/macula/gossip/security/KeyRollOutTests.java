package io.macula.gossip.security;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.config.CookieChoice;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for adding a first secret or cookie to a cluster, node by node. Nodes with and
 * without the new key stay in one cluster.
 */
@Timeout(60)
@ExtendWith(OutputCaptureExtension.class)
class KeyRollOutTests {

	private static final String WARNING = "accepts the public cookie 'macula'";

	private final TestCluster cluster = new TestCluster();

	private final List<GossipClusterService> nodes = new ArrayList<>();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenSecretIsRolledOutToAClusterWithACookieShouldKeepAllNodesConnected(CapturedOutput output) {
		Consumer<LinkSettings> cookie = (links) -> links.setCookie("cookie");
		UnaryOperator<GossipClusterBuilder> before = (builder) -> builder.links(cookie);
		UnaryOperator<GossipClusterBuilder> first = (builder) -> builder.links(cookie).acceptedSecrets(List.of("hush"));
		UnaryOperator<GossipClusterBuilder> second = (builder) -> builder.links(cookie).secret("hush");
		assertFormOneCluster(before, first);
		assertFormOneCluster(first, second);
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void whenSecretIsRolledOutToAnOpenClusterShouldKeepAllNodesConnected(CapturedOutput output) {
		UnaryOperator<GossipClusterBuilder> after = (builder) -> builder.secret("hush");
		UnaryOperator<GossipClusterBuilder> transitional = (builder) -> after.apply(builder)
			.links((links) -> links.setAcceptedCookies(List.of(CookieChoice.OPEN_CLUSTER)));
		assertFormOneCluster((builder) -> builder, transitional);
		assertThat(output).contains(WARNING);
		assertFormOneCluster(transitional, after);
	}

	@Test
	void whenCookieIsRolledOutToAnOpenClusterShouldKeepAllNodesConnected(CapturedOutput output) {
		UnaryOperator<GossipClusterBuilder> after = (builder) -> builder.links((links) -> links.setCookie("cookie"));
		UnaryOperator<GossipClusterBuilder> transitional = (builder) -> after.apply(builder)
			.links((links) -> links.setAcceptedCookies(List.of(CookieChoice.OPEN_CLUSTER)));
		assertFormOneCluster((builder) -> builder, transitional);
		assertThat(output).contains(WARNING);
		assertFormOneCluster(transitional, after);
	}

	@Test
	void whenSecretIsCombinedWithThePubliclyKnownDefaultCookieShouldWarn(CapturedOutput output) {
		node("a", (builder) -> builder.secret("hush").links((links) -> links.setCookie(CookieChoice.OPEN_CLUSTER)))
			.start();
		assertThat(output).contains(WARNING);
	}

	private void assertFormOneCluster(UnaryOperator<GossipClusterBuilder> some,
			UnaryOperator<GossipClusterBuilder> others) {
		this.nodes.addAll(List.of(node("a", some), node("b", others), node("c", some), node("d", others)));
		this.nodes.forEach(GossipClusterService::start);
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.pollInterval(Duration.ofMillis(20))
			.untilAsserted(() -> assertThat(this.nodes)
				.allSatisfy((node) -> assertThat(node.getConnected()).as("nodes connected to %s", node.getNodeName())
					.hasSize(3)));
		this.nodes.forEach(GossipClusterService::stop);
		this.nodes.clear();
	}

	private GossipClusterService node(String name, UnaryOperator<GossipClusterBuilder> settings) {
		return this.cluster.node(name + "@127.0.0.1",
				(builder) -> settings.apply(builder.connectionMode(ConnectionMode.DISTRIBUTION)));
	}

}
