package io.macula.gossip.autoconfigure.cloud;

import java.time.Duration;
import java.util.Objects;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.condition.ConditionalOnFeature;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.cloud.HealthGroups;
import io.macula.gossip.routing.Rotation;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for
 * {@code macula.gossip.discovery.health-group}. It does not need Spring Cloud.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnBean(Rotation.class)
@ConditionalOnFeature(of = DiscoverySwitches.class, setting = DiscoverySwitches.HEALTH_GROUP)
public final class GossipHealthGroupAutoConfiguration {

	@Bean
	HealthGroupMonitor gossipHealthGroupMonitor(GossipProperties properties, ObjectProvider<HealthGroups> groups,
			Rotation rotation) {
		Duration interval = properties.getDiscovery().getHealthInterval();
		if (interval.toMillis() < 10) {
			throw new GossipConfigurationException("discovery.health-interval", interval + " is too short.",
					"Use a duration of at least 10ms.");
		}
		return new HealthGroupMonitor(Objects.requireNonNullElse(properties.getDiscovery().getHealthGroup(), ""),
				interval, groups.getIfAvailable(() -> {
					throw new GossipConfigurationException("discovery.health-group",
							"Actuator's health support is missing.",
							"Add spring-boot-starter-actuator, or remove the property.");
				}), rotation);
	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnClass(HealthEndpoint.class)
	static class SpringBoot4Configuration {

		@Bean
		HealthGroups gossipHealthGroups(ObjectProvider<HealthEndpoint> endpoint,
				ObjectProvider<HealthEndpointGroups> groups) {
			return new Boot4HealthGroups(endpoint, groups);
		}

	}

}
