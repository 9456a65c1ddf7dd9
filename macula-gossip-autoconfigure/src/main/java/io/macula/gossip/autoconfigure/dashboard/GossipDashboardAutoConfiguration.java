package io.macula.gossip.autoconfigure.dashboard;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.actuate.GossipDashboardEndpoint;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.condition.ConditionalOnWebEndpoint;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.feature.ClusterServices;
import io.macula.gossip.feature.WarningSource;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link GossipDashboardEndpoint}.
 * Every application reports its facts to the dashboards of the others.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnBean(GossipClusterService.class)
@ImportRuntimeHints(GossipDashboardAutoConfiguration.Hints.class)
public final class GossipDashboardAutoConfiguration {

	@Bean
	LocalFacts gossipLocalFacts(ApplicationContext context) {
		return new LocalFacts(context);
	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
	static class EndpointConfiguration {

		@Bean
		@ConditionalOnWebEndpoint
		@ConditionalOnMissingBean
		GossipDashboardEndpoint gossipDashboardEndpoint(ConfigurableListableBeanFactory beans, LocalFacts facts,
				ObjectProvider<WarningSource> warnings, Environment environment) {
			return new GossipDashboardEndpoint(ClusterServices.in(beans), facts::in, WarningSource.of(warnings::stream),
					environment.getProperty("management.endpoints.web.path-mapping." + GossipDashboardEndpoint.ID,
							GossipDashboardEndpoint.ID));
		}

	}

	static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			hints.resources().registerPattern(GossipDashboardEndpoint.LOCATION + "*");
		}

	}

}
