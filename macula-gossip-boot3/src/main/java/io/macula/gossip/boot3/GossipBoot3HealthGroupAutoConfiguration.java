package io.macula.gossip.boot3;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.cloud.HealthGroups;
import io.macula.gossip.routing.Rotation;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.actuate.health.HealthEndpointGroups;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that reads health groups on Spring
 * Boot 3.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnClass({ HealthEndpoint.class, HealthGroups.class })
@ConditionalOnBean(Rotation.class)
public final class GossipBoot3HealthGroupAutoConfiguration {

	@Bean
	HealthGroups gossipHealthGroups(ObjectProvider<HealthEndpoint> endpoint,
			ObjectProvider<HealthEndpointGroups> groups) {
		return new Boot3HealthGroups(endpoint, groups);
	}

}
