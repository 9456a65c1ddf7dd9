package io.macula.gossip.test;

import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Configuration imported by {@link EnableGossip}.
 */
@Configuration(proxyBeanMethods = false)
@NotScanned
class LoopbackConfiguration {

	@Bean
	@Order(Ordered.LOWEST_PRECEDENCE)
	GossipClusterBuilderCustomizer gossipOnLoopback(ObjectProvider<GossipProperties> properties) {
		LoopbackNetwork network = new LoopbackNetwork();
		return (builder) -> network.configure(builder, properties);
	}

}
