package io.macula.gossip.autoconfigure;

import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.binding.PropertyChecks;
import io.macula.gossip.autoconfigure.binding.RefreshCheck;
import io.macula.gossip.autoconfigure.check.EarlyCreationCheck;
import io.macula.gossip.autoconfigure.check.NoWebServerAdvice;
import io.macula.gossip.autoconfigure.check.PreferredNetworkCheck;
import io.macula.gossip.autoconfigure.check.StandaloneCheck;
import io.macula.gossip.service.DistinctClusters;
import io.macula.gossip.support.Advisory;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.WarningSource;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * The checks of the properties and of the application's set-up.
 */
class CheckConfiguration {

	@Bean
	static PropertyChecks gossipPropertyChecks(ConfigurableEnvironment environment) {
		return new PropertyChecks(GossipProperties.class, environment);
	}

	@Bean
	static BuilderPart gossipEarlyCreationCheck(ListableBeanFactory beans, Environment environment) {
		return (builder) -> Advisory.check("the binding of the properties", () -> {
			// An application with a properties bean of its own may have filled it
			if (beans.getBeanNamesForType(GossipProperties.class, true, false).length == 1) {
				EarlyCreationCheck.run(beans, environment);
			}
		});
	}

	/**
	 * Fail at start-up if two clusters cannot be distinguished, however their services
	 * were created.
	 */
	@Bean
	static SmartInitializingSingleton gossipClustersCheck(ListableBeanFactory beans,
			ConfigurableEnvironment environment) {
		return () -> {
			Map<String, GossipClusterService> services = beans.getBeansOfType(GossipClusterService.class);
			DistinctClusters.check(services);
			Advisory.check("the standalone mode", () -> StandaloneCheck.run(services, environment));
		};
	}

	@Bean
	static LazyInitializationExcludeFilter gossipClustersCheckIsNeverLazy() {
		return (name, definition, type) -> name.equals("gossipClustersCheck") || name.equals("gossipHandlers");
	}

	@Bean
	WarningSource gossipServiceWarnings() {
		return (cluster) -> ServiceInternals.of(cluster).limitations();
	}

	@Bean
	PreferredNetworkCheck gossipPreferredNetworkCheck(Environment environment,
			ObjectProvider<GossipClusterService> service) {
		return new PreferredNetworkCheck(environment, service);
	}

	@Bean
	NoWebServerAdvice gossipNoWebServerAdvice(ObjectProvider<GossipClusterService> services) {
		return new NoWebServerAdvice(services);
	}

	@Bean
	@Lazy(false)
	RefreshCheck gossipRefreshCheck(ConfigurableEnvironment environment) {
		return new RefreshCheck(GossipProperties.class, environment);
	}

}
