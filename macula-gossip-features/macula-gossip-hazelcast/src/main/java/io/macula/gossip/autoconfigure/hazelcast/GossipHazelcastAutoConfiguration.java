package io.macula.gossip.autoconfigure.hazelcast;

import java.time.Duration;
import java.util.Optional;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.check.OpenClusterCheck;
import io.macula.gossip.autoconfigure.condition.ConditionalOnFeature;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.lifecycle.EarlyStart;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.hazelcast.HazelcastJoin;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the discovery of Hazelcast
 * members. It covers a configuration file, a {@link Config} bean and neither. Needs
 * Spring Boot 4.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class,
		afterName = "org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration",
		beforeName = { "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration",
				"org.springframework.boot.hazelcast.autoconfigure.health.HazelcastHealthContributorAutoConfiguration" })
@NotScanned
@ConditionalOnFeature(of = HazelcastSwitches.class, setting = HazelcastSwitches.HAZELCAST)
@ConditionalOnSingleCandidate(GossipClusterService.class)
@EnableConfigurationProperties(GossipProperties.class)
public final class GossipHazelcastAutoConfiguration {

	private static final String CUSTOMIZER = "org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer";

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnMissingClass(CUSTOMIZER)
	static class MissingHazelcastConfiguration {

		@Bean
		SmartInitializingSingleton gossipHazelcastCheck() {
			throw new GossipConfigurationException("hazelcast.enabled",
					"Spring Boot's Hazelcast module is not on the class path.",
					"Add spring-boot-starter-hazelcast, which needs Spring Boot 4, or remove the property.");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnClass(name = CUSTOMIZER)
	static class JoinConfiguration {

		@Bean
		@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
		EarlyStart gossipEarlyStart(GossipClusterService cluster, BeanFactory beans) {
			return new EarlyStart(cluster, beans);
		}

		@Bean
		HazelcastJoin gossipHazelcastJoin(GossipClusterService cluster, EarlyStart earlyStart,
				GossipProperties properties, Environment environment) {
			properties.requireLinks("hazelcast.enabled");
			OpenClusterCheck.add(cluster, environment, "hazelcast.enabled",
					() -> Optional.of("Each machine would found its own Hazelcast cluster."));
			return new HazelcastJoin(FeatureNode.of(cluster), earlyStart::startCluster,
					FeatureNode.of(cluster).isStandalone() ? Duration.ZERO : properties.getInterval().multipliedBy(2),
					TestEnvironment.hasTestNetwork(environment));
		}

		/**
		 * For a configuration file. It runs last, to see what the application's
		 * customizers enable.
		 */
		@Bean
		@Order(Ordered.LOWEST_PRECEDENCE)
		HazelcastConfigCustomizer gossipHazelcastConfigCustomizer(HazelcastJoin join) {
			return join::applyTo;
		}

		/**
		 * Spring Boot does not customize a {@link Config} bean.
		 */
		@Bean
		static BeanPostProcessor gossipHazelcastConfigPostProcessor(ObjectProvider<HazelcastJoin> join) {
			return new BeanPostProcessor() {

				@Override
				public Object postProcessAfterInitialization(Object bean, String name) {
					if (bean instanceof Config config) {
						join.getObject().applyTo(config);
					}
					return bean;
				}

			};
		}

		/**
		 * Without any configuration, Spring Boot starts no member.
		 */
		@Bean
		@ConditionalOnMissingBean
		HazelcastInstance hazelcastInstance(ObjectProvider<HazelcastConfigCustomizer> customizers,
				ResourceLoader resources) {
			Config config = Config.load();
			config.setClassLoader(resources.getClassLoader());
			customizers.orderedStream().forEach((customizer) -> customizer.customize(config));
			return Hazelcast.newHazelcastInstance(config);
		}

		@Bean
		SmartInitializingSingleton gossipHazelcastCheck(HazelcastJoin join,
				ObjectProvider<HazelcastInstance> instances) {
			return () -> {
				// Creates lazy ones too
				if (!instances.stream().toList().isEmpty() && !join.isApplied()) {
					throw new GossipConfigurationException("hazelcast.enabled",
							"The HazelcastInstance bean is a client, or was created from a configuration that is not a bean.",
							"Define a com.hazelcast.config.Config bean instead, or remove the property.");
				}
			};
		}

	}

}
