package io.macula.gossip.service.runtime;

import java.net.InetAddress;
import java.util.List;

import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TrustedNodes}.
 */
class TrustedNodesTests {

	@ParameterizedTest
	@CsvSource({ "orders-0.gossip.default.svc.cluster.local,10.244.0.40", "10.0.0.7,10.0.0.7", "127.0.0.1,127.0.0.1" })
	void localNodeAddressShouldComeFromTheNodeNameOrFallBackToTheInterfaceAddress(String host, String expected) {
		NodeName self = NodeName.of("orders@" + host);
		GossipSettings settings = TestSettings.of("230.1.1.251", self);
		TrustedNodes nodes = new TrustedNodes(settings, self, new LocalState(settings), LogFactory.getLog(getClass()));
		InetAddress pod = IpLiteral.parse("10.244.0.40");
		nodes.localAddresses(List.of(IpLiteral.parse("10.0.0.7"), pod));
		nodes.interfaces(List.of(pod));
		assertThat(nodes.list().get(0).address().getHostAddress()).isEqualTo(expected);
	}

}
