package io.macula.gossip.actuate;

import java.util.List;
import java.util.function.UnaryOperator;

import io.macula.gossip.Encryption;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LinkedNodesReportTests {

	@ParameterizedTest
	@CsvSource({ "PREFERRED,true", "OFF,false" })
	void endpointShouldShowWhetherLinksAreEncrypted(Encryption encryption, boolean encrypted) {
		try (LoopbackNodes nodes = new LoopbackNodes()) {
			UnaryOperator<GossipClusterBuilder> viaSeed = (builder) -> builder.port(Loopback.freePort())
				.peers(List.of("127.0.0.1:" + nodes.port))
				.links((links) -> links.setEncryption(encryption));
			nodes.start("a@127.0.0.1", UnaryOperator.identity());
			GossipClusterService node = nodes.start("b@127.0.0.1", viaSeed);
			nodes.start("c@127.0.0.1", viaSeed);
			GossipEndpoint endpoint = TestGossipClusterService.endpoint(List.of(node));
			SimpleMeterRegistry meters = new SimpleMeterRegistry();
			new GossipMetrics(List.of(node)).bindTo(meters);
			Awaitility.await().untilAsserted(() -> {
				assertThat(endpoint.cluster("default").learnedPeers()).extracting("name")
					.containsExactly("c@127.0.0.1");
				assertThat(endpoint.cluster("default").members()).extracting("encrypted")
					.containsExactly(encrypted, encrypted);
				assertThat(meters.get("macula.gossip.links.unencrypted").gauge().value()).isEqualTo(encrypted ? 0 : 2);
			});
		}
	}

}
