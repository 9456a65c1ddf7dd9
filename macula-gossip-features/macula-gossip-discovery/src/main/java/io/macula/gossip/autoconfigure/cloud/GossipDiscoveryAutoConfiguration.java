package io.macula.gossip.autoconfigure.cloud;

import java.util.Optional;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.condition.ConditionalOnFeature;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.lifecycle.EarlyStart;
import io.macula.gossip.autoconfigure.metadata.ApplicationName;
import io.macula.gossip.cloud.DiscoveryEventPublisher;
import io.macula.gossip.cloud.GossipDiscoveryClient;
import io.macula.gossip.cloud.GossipLoadBalancerCacheManager;
import io.macula.gossip.cloud.GossipReactiveDiscoveryClient;
import io.macula.gossip.cloud.GossipServiceInstance;
import io.macula.gossip.cloud.ServiceCatalog;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.feature.FeatureNode;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryHealthIndicatorEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.health.DiscoveryClientHealthIndicatorProperties;
import org.springframework.cloud.client.discovery.health.reactive.ReactiveDiscoveryClientHealthIndicator;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for Spring Cloud's discovery
 * clients.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class,
		beforeName = { "org.springframework.cloud.client.CommonsClientAutoConfiguration",
				"org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration" })
@NotScanned
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnFeature(of = DiscoverySwitches.class, setting = DiscoverySwitches.DISCOVERY)
@ConditionalOnSingleCandidate(GossipClusterService.class)
@EnableConfigurationProperties(GossipProperties.class)
@ImportRuntimeHints(GossipDiscoveryAutoConfiguration.Hints.class)
public final class GossipDiscoveryAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	EarlyStart gossipEarlyStart(GossipClusterService cluster, BeanFactory beans) {
		return new EarlyStart(cluster, beans);
	}

	@Bean
	ServiceCatalog gossipServiceCatalog(GossipClusterService cluster, ApplicationContext context, EarlyStart earlyStart,
			GossipProperties properties) {
		if (context.containsBean("servletContext") || context.containsBean("httpHandler")) {
			ApplicationName.expected(context.getEnvironment(), "other applications cannot discover it");
		}
		if (!properties.isStandalone()) {
			Advisory.check("the name in the registry", () -> RegistryNameCheck.run(context));
		}
		return new ServiceCatalog(FeatureNode.of(cluster), earlyStart::startCluster, properties.getInterval());
	}

	@Bean
	@ConditionalOnMissingBean
	DiscoveryEventPublisher gossipDiscoveryEventPublisher(ApplicationContext context, GossipClusterService cluster,
			ServiceCatalog catalog) {
		return new DiscoveryEventPublisher(context, FeatureNode.of(cluster), catalog);
	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnBlockingDiscoveryEnabled
	static class BlockingConfiguration {

		@Bean
		@ConditionalOnMissingBean
		GossipDiscoveryClient gossipDiscoveryClient(ServiceCatalog catalog, GossipProperties properties) {
			return new GossipDiscoveryClient(catalog, properties.getDiscovery().getOrder());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnReactiveDiscoveryEnabled
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean
		GossipReactiveDiscoveryClient gossipReactiveDiscoveryClient(ServiceCatalog catalog, GossipProperties properties,
				ObjectProvider<ReactiveDiscoveryClient> clients) {
			return new GossipReactiveDiscoveryClient(catalog, properties.getDiscovery().getOrder(), clients);
		}

		@Configuration(proxyBeanMethods = false)
		@NotScanned
		@Conditional(OnReactiveHealth.class)
		@ConditionalOnDiscoveryHealthIndicatorEnabled
		@EnableConfigurationProperties(DiscoveryClientHealthIndicatorProperties.class)
		static class HealthConfiguration {

			@Bean
			ReactiveDiscoveryClientHealthIndicator gossipReactiveDiscoveryClientHealthIndicator(
					GossipReactiveDiscoveryClient client, DiscoveryClientHealthIndicatorProperties properties) {
				return new ReactiveDiscoveryClientHealthIndicator(client, properties);
			}

		}

	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnClass(LoadBalancerCacheManager.class)
	@LoadBalancerClients(defaultConfiguration = HealthCheckPortConfiguration.class)
	static class LoadBalancerConfiguration {

		@Bean
		static BeanPostProcessor gossipLoadBalancerCachePostProcessor() {
			return new BeanPostProcessor() {

				@Override
				public Object postProcessAfterInitialization(Object bean, String name) {
					return (bean instanceof LoadBalancerCacheManager caches)
							? new GossipLoadBalancerCacheManager(caches) : bean;
				}

			};
		}

		/**
		 * Like Eureka's client, default the caller's zone to the one that it publishes.
		 */
		@Bean
		static BeanPostProcessor gossipLoadBalancerZonePostProcessor(ObjectProvider<GossipProperties> properties) {
			return new BeanPostProcessor() {

				@Override
				public Object postProcessAfterInitialization(Object bean, String name) {
					if (bean instanceof LoadBalancerZoneConfig config && !StringUtils.hasText(config.getZone())) {
						Optional.ofNullable(properties.getObject().getMetadata().get("zone"))
							.ifPresent(config::setZone);
					}
					return bean;
				}

			};
		}

	}

	/**
	 * Gateway's discovery locator evaluates expressions on each instance.
	 */
	static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			hints.reflection()
				.registerType(GossipServiceInstance.class, MemberCategory.INVOKE_PUBLIC_METHODS)
				.registerType(ServiceInstance.class, MemberCategory.INVOKE_PUBLIC_METHODS);
		}

	}

	static class OnReactiveHealth extends AnyNestedCondition {

		OnReactiveHealth() {
			super(ConfigurationPhase.PARSE_CONFIGURATION);
		}

		@ConditionalOnClass(name = "org.springframework.boot.health.contributor.ReactiveHealthIndicator")
		static class SpringBoot4 {

		}

		@ConditionalOnClass(name = "org.springframework.boot.actuate.health.ReactiveHealthIndicator")
		static class SpringBoot3 {

		}

	}

}
