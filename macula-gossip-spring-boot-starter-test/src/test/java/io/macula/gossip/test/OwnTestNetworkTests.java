package io.macula.gossip.test;

import io.macula.gossip.GossipClusterService;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AutoConfigureTestGossip} when the test defines its own
 * {@link GossipTestNetwork} bean. A shared network lets several contexts form a cluster.
 */
@SpringBootTest(webEnvironment = WebEnvironment.NONE)
@AutoConfigureTestGossip
class OwnTestNetworkTests {

	private static final GossipTestNetwork NETWORK = new GossipTestNetwork();

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private GossipClusterService service;

	@Test
	void whenTestDefinesNetworkBeanShouldUseIt() {
		assertThat(this.network).isSameAs(NETWORK);
		GossipTestNode billing = NETWORK.join("billing");
		assertThat(this.service.getConnected()).containsExactly(billing.name());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	@TestConfiguration(proxyBeanMethods = false)
	static class NetworkConfiguration {

		@Bean
		GossipTestNetwork network() {
			return NETWORK;
		}

	}

}
