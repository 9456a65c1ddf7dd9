package io.macula.gossip.autoconfigure.cloud;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.cloud.GossipRegistration;
import io.macula.gossip.cloud.ServiceCatalog;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link Registration}, unless
 * another registry provides one. It comes last so that it sees theirs.
 */
@AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(Registration.class)
@ConditionalOnBean(ServiceCatalog.class)
public final class GossipRegistrationAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(Registration.class)
	GossipRegistration gossipRegistration(GossipClusterService cluster, Environment environment) {
		return new GossipRegistration(cluster, environment.getProperty("spring.application.name", "application"));
	}

}
