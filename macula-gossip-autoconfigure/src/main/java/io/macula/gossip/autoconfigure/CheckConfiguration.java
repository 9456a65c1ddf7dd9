package io.macula.gossip.autoconfigure;

import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.binding.MissingKey;
import io.macula.gossip.autoconfigure.binding.PropertyChecks;
import io.macula.gossip.autoconfigure.binding.RefreshCheck;
import io.macula.gossip.autoconfigure.check.MissingFeatureCheck;
import io.macula.gossip.autoconfigure.check.NoWebServerAdvice;
import io.macula.gossip.autoconfigure.check.PreferredNetworkCheck;
import io.macula.gossip.autoconfigure.check.StandaloneCheck;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.service.DistinctClusters;
import io.macula.gossip.support.ServiceInternals;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * The checks of the properties and of the application's set-up.
 */
@Import(EarlyBinding.class)
class CheckConfiguration {

	@Bean
	static PropertyChecks gossipPropertyChecks(ConfigurableEnvironment environment) {
		return new PropertyChecks(GossipProperties.class, environment);
	}

	@Bean
	static EarlyBinding gossipEarlyBinding(Environment environment) {
		return new EarlyBinding(environment);
	}

	@Bean
	static BuilderPart gossipMissingKeyCheck(ConfigurableEnvironment environment) {
		return (builder) -> MissingKey.guard(builder, GossipProperties.class, environment);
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
	MissingFeatureCheck gossipMissingFeatureCheck(ApplicationContext context) {
		return new MissingFeatureCheck(context);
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
