package io.macula.gossip.autoconfigure.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.PauseLimit;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.check.OpenClusterCheck;
import io.macula.gossip.autoconfigure.condition.ConditionalOnFeature;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.metadata.ApplicationName;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.order.Transactions;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.coverage.CacheFinder;
import io.macula.gossip.cache.direct.DirectEvictionPostProcessor;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.StandaloneCaches;
import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.support.Standalone;
import jakarta.servlet.ServletRequestListener;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.commons.logging.impl.NoOpLog;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.util.ReflectionUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for cache eviction across instances.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnFeature(of = CacheSwitches.class, setting = CacheSwitches.CACHES)
@ConditionalOnSingleCandidate(GossipClusterService.class)
@EnableConfigurationProperties(GossipProperties.class)
@ImportRuntimeHints(GossipCacheAutoConfiguration.Hints.class)
public final class GossipCacheAutoConfiguration {

	@Bean
	Broadcast gossipCacheBroadcast(GossipClusterService cluster, GossipProperties properties, Environment environment) {
		properties.requireLinks("cache.names");
		OpenClusterCheck.add(cluster, environment, "cache.names",
				() -> Optional.of("Their caches would keep stale entries."));
		return new Broadcast(FeatureNode.of(cluster), new Channel("caches"), BroadcastCaches.POLICY, null,
				properties.getDistribution().getMaxMessageSize());
	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	@ConditionalOnMissingBean
	static ChangeLog gossipCacheChangeLog() {
		return new ChangeLog();
	}

	@Bean
	static TransactionFollower gossipCacheTransactionFollower(ConfigurableListableBeanFactory beans) {
		return new TransactionFollower(beans);
	}

	@Bean
	@ConditionalOnMissingBean(value = ClusterCaches.class, ignored = StandaloneCaches.class)
	BroadcastCaches gossipBroadcastCaches(@Qualifier("gossipCacheBroadcast") Broadcast broadcast, ChangeLog log,
			GossipProperties properties, ConfigurableListableBeanFactory beans, Environment environment) {
		return new BroadcastCaches(broadcast,
				new CacheFinder(properties.getCache().getNames(), () -> cacheManagers(beans),
						() -> HibernateRegions.local(beans), () -> AnnotatedCaches.names(beans),
						() -> AnnotatedCaches.read(beans), coverageLog(environment)),
				log,
				ApplicationName.expected(environment, "it shares cache evictions with every other unnamed application"),
				PauseLimit.of(properties), Transactions.areReactive(beans));
	}

	@Bean
	@ConditionalOnMissingBean(ignored = StandaloneCaches.class)
	ClusterCaches gossipClusterCaches(BroadcastCaches caches) {
		return caches.api();
	}

	@Bean
	@ConditionalOnBean(BroadcastCaches.class)
	SmartInitializingSingleton gossipEvictionOrder(BroadcastCaches caches, ObjectProvider<Broadcast> channels) {
		return () -> channels.forEach(caches::precede);
	}

	/**
	 * An annotation can name a manager that is no candidate for autowiring.
	 */
	static Map<String, CacheManager> cacheManagers(ListableBeanFactory beans) {
		Map<String, CacheManager> managers = new LinkedHashMap<>();
		for (String name : BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, CacheManager.class)) {
			if (!ScopedProxyUtils.isScopedTarget(name)) {
				managers.put(name, beans.getBean(name, CacheManager.class));
			}
		}
		return managers;
	}

	/**
	 * A test slice lacks the beans that use the caches. The check must come before
	 * {@link DirectEvictionPostProcessor}, which creates the listed caches.
	 */
	@Bean
	@ConditionalOnProperty(name = EnableAutoConfiguration.ENABLED_OVERRIDE_PROPERTY, matchIfMissing = true)
	CacheNameCheck gossipCacheNameCheck(GossipProperties properties, ConfigurableListableBeanFactory beans,
			Environment environment) {
		return new CacheNameCheck(properties.getCache().getNames(), beans, TestEnvironment.isTest(environment),
				coverageLog(environment));
	}

	@Bean
	static CacheInterceptorReplacer gossipCacheInterceptorReplacer(ListableBeanFactory beans, Environment environment) {
		return new CacheInterceptorReplacer(beans, coverageLog(environment));
	}

	@Bean
	@ConditionalOnFeature(of = CacheSwitches.class, setting = CacheSwitches.DIRECT_EVICTIONS)
	@ConditionalOnBean(BroadcastCaches.class)
	static DirectEvictionPostProcessor gossipDirectEvictionPostProcessor(Environment environment,
			ConfigurableListableBeanFactory beans) {
		return new DirectEvictionPostProcessor(Binder.get(environment)
			.bind("macula.gossip.cache.names", Bindable.listOf(String.class))
			.orElseGet(List::of), beans, new InjectedUsers(beans));
	}

	@Bean
	DirectUseCheck gossipDirectUseCheck(GossipProperties properties, ConfigurableListableBeanFactory beans) {
		return new DirectUseCheck(properties.getCache(), beans);
	}

	/**
	 * What evictions do not cover matters only to a second instance.
	 */
	private static Log coverageLog(Environment environment) {
		return Standalone.isRequested(environment) ? new NoOpLog() : LogFactory.getLog(ClusterCaches.class);
	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnClass({ EntityManagerHolder.class, ServletRequestListener.class })
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	static class OpenEntityManagerConfiguration {

		@Bean
		OpenEntityManagers gossipCacheOpenEntityManagers(ChangeLog log) {
			return new OpenEntityManagers(log);
		}

	}

	static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			hints.reflection()
				.registerField(Objects.requireNonNull(ReflectionUtils.findField(SimpleKey.class, "params")))
				.registerTypeIfPresent(loader,
						"org.springframework.cache.jcache.interceptor.AbstractJCacheKeyOperation",
						(type) -> type.withField("keyGenerator"))
				.registerTypeIfPresent(loader,
						"org.springframework.r2dbc.connection.R2dbcTransactionManager$ConnectionFactoryTransactionObject",
						(type) -> type.withField("connectionHolder"))
				.registerTypeIfPresent(loader, "org.ehcache.core.Ehcache")
				.registerTypeIfPresent(loader, "org.ehcache.core.EhcacheBase", (type) -> type.withField("store"))
				.registerTypeIfPresent(loader, "org.cache2k.core.WiredCache", (type) -> type.withField("writer"))
				.registerTypeIfPresent(loader, "org.hibernate.cache.jcache.internal.JCacheRegionFactory",
						(type) -> type.withMethod("getCacheManager", List.of(), ExecutableMode.INVOKE));
		}

	}

}
