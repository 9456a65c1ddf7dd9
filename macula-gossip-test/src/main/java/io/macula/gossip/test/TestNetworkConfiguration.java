package io.macula.gossip.test;

import io.macula.gossip.autoconfigure.condition.NotScanned;

import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Configuration imported by {@link AutoConfigureTestGossip}.
 */
@Configuration(proxyBeanMethods = false)
@NotScanned
class TestNetworkConfiguration {

	@Bean
	@ConditionalOnMissingBean
	@Order(Ordered.LOWEST_PRECEDENCE)
	GossipTestNetwork gossipTestNetwork() {
		return new GossipTestNetwork();
	}

}
