package io.macula.gossip.boot3;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.condition.NotScanned;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.health.CompositeHealthContributorConfiguration;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.HealthContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the health of clusters on Spring
 * Boot 3.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
@ConditionalOnBean(GossipClusterService.class)
@ConditionalOnEnabledHealthIndicator("gossip")
@EnableConfigurationProperties(GossipProperties.class)
public final class GossipBoot3HealthContributorAutoConfiguration
		extends CompositeHealthContributorConfiguration<Boot3HealthIndicator, GossipClusterService> {

	GossipBoot3HealthContributorAutoConfiguration(GossipProperties properties) {
		super((service) -> new Boot3HealthIndicator(service, properties.getHealth().getMinimumNodes()));
	}

	@Bean
	@ConditionalOnMissingBean(name = { "gossipHealthIndicator", "gossipHealthContributor" })
	HealthContributor gossipHealthContributor(ConfigurableListableBeanFactory beanFactory) {
		return createContributor(beanFactory, GossipClusterService.class);
	}

}
