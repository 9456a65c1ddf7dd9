package io.macula.gossip.actuate;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class GossipTargetsEndpointTests {

	@ParameterizedTest
	@CsvSource({ "fd00::7,http.port=80,http://[fd00:0:0:0:0:0:0:7]:80/actuator/prometheus",
			"10.77.0.2,http.inactive-port=443 http.scheme=https http.host=orders.example,https://orders.example:443/actuator/prometheus",
			"10.77.0.2,http.port=-1 http.host=127.0.0.1 management.port=81,http://10.77.0.2:81/actuator/prometheus",
			"10.77.0.2,http.port=80 management.context-path= prometheus.path=metrics,http://10.77.0.2:80/metrics" })
	void shouldListOnlyNodesWithAValidHttpAddress(String address, String metadata, String expected) {
		GossipClusterService service = mock(GossipClusterService.class);
		given(service.getCluster()).willReturn("default");
		given(service.getTrustedNodes()).willReturn(List.of(node(address, "http.port=eighty"),
				node(address, "http.port=80 http.host=a/b"), node(address, "zone=north"), node(address, metadata)));
		assertThat(new GossipTargetsEndpoint(List.of(service)).targets())
			.map((target) -> target.labels().get("__scheme__") + "://" + target.targets().get(0)
					+ target.labels().get("__metrics_path__"))
			.containsExactly(expected);
	}

	private static GossipNode node(String address, String metadata) {
		return GossipNode.builder(NodeName.of("orders@host"))
			.address(IpLiteral.parse(address))
			.metadata(Stream.of(metadata.split(" "))
				.map((entry) -> entry.split("=", 2))
				.collect(Collectors.toMap((entry) -> entry[0], (entry) -> entry[1])))
			.build();
	}

}
