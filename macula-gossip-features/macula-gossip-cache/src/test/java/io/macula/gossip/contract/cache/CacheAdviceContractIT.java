package io.macula.gossip.contract.cache;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.cache.configuration.MutableConfiguration;

import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Broadcasts;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEvent;
import org.awaitility.Awaitility;
import org.cache2k.jcache.provider.JCacheProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the start-up warnings about beans that may change a cache without sending an
 * eviction. The starter logs one warning for each problem, and no warning for a correctly
 * configured application.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class CacheAdviceContractIT {

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	static Stream<Arguments> applications() {
		String jcache = ".*\\[remover] use the JCache manager.*evictOnOthers.*";
		String listener = ".*'listening' has an event listener.*ClusterCaches.*";
		return Stream.of(row(JCacheUsers.class, "", jcache), row(JCacheUsers.class, "true", jcache),
				row(JCacheUsers.class, "false"), row(OwnManagers.class, "", listener),
				row(OwnManagers.class, "true", listener), row(OwnManagers.class, "false"), row(TwoManagers.class, ""),
				row(Dependents.class, ""), row(WithoutAnnotations.class, "true"), row(ListsNoCache.class, "", listener),
				row(ListsNoCache.class, "true", listener), row(ListsNoCache.class, "false"));
	}

	private static Arguments row(Class<?> application, String direct, String... warnings) {
		return Arguments.of(application, direct, List.of(warnings));
	}

	@ParameterizedTest
	@MethodSource("applications")
	void eachStartUpWarningShouldAppearOnceInTheLogAndInTheEndpoint(Class<?> application, String direct,
			List<String> expected, CapturedOutput output) {
		ApplicationContext context = this.cluster.start(application, "macula.gossip.cache.names=*",
				"macula.gossip.cache.direct-evictions=" + direct, "management.endpoints.web.exposure.include=gossip",
				"management.metrics.enable.cache=false");
		assertThat(List.of(context.getBean(GossipEndpoint.class).cluster("default").warnings(), Warnings.in(output)))
			.allSatisfy((warnings) -> assertThat(warnings).zipSatisfy(expected,
					(warning, pattern) -> assertThat(warning).matches(pattern)));
	}

	@Test
	void whenACacheAnnotationIsUsedWithoutEnableCachingShouldWarn(CapturedOutput output) {
		this.cluster.start(WithAnAnnotation.class, "macula.gossip.cache.names=prices");
		assertThat(Warnings.in(output)).singleElement().asString().contains("Add @EnableCaching");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenWildcardSelectsAllCachesButThereIsNoCacheManagerShouldWarn(boolean resolver, CapturedOutput output) {
		this.cluster.start(resolver ? Changes.class : WithoutCaches.class, "macula.gossip.cache.names=*");
		assertThat(Warnings.in(output)).hasSize(resolver ? 0 : 1)
			.allMatch((line) -> line.matches(".*includes '\\*'.*no cache manager.*"));
	}

	@Test
	void evictionsShouldStillBeSentWhenTheScanForCacheAnnotationsFails(CapturedOutput output) {
		ApplicationContext context = this.cluster.start(Changes.class,
				(beans) -> beans.registerBean("failing", CacheOperationSource.class, () -> (method, type) -> {
					throw new IllegalStateException("Not ready");
				}, (bean) -> ((AbstractBeanDefinition) bean).setDefaultCandidate(false)),
				"macula.gossip.cache.names=prices");
		context.getBean(Changes.class).evict(new ConcurrentMapCache("prices"), "a");
		assertThat(Broadcasts.evictionsSent(context)).isOne();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void whenAnInstanceJoinsAfterAnEvictionShouldNotLogAMissedEviction(CapturedOutput output) {
		this.cluster.start(WithoutAnnotations.class, this.cluster::control, "macula.gossip.cache.names=prices")
			.getBean(ClusterCaches.class)
			.evict("prices", "a");
		this.cluster.start(WithoutAnnotations.class, this.cluster::control, "macula.gossip.cache.names=prices");
		Awaitility.await().until(() -> output.getOut().contains("Cleared the caches [prices]"));
		assertThat(output).doesNotContain("missed");
	}

	interface HibernatePropertiesCustomizer extends Consumer<Map<String, Object>> {

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class JCacheUsers {

		@Bean
		javax.cache.CacheManager provided() {
			javax.cache.CacheManager manager = new JCacheProvider().getCacheManager(URI.create("advice"), null);
			manager.createCache("prices", new MutableConfiguration<>());
			return manager;
		}

		@Bean
		JCacheCacheManager cacheManager(javax.cache.CacheManager provided) {
			return new JCacheCacheManager(provided);
		}

		@Bean
		HibernatePropertiesCustomizer hibernate(javax.cache.CacheManager provided) {
			return (properties) -> properties.put("hibernate.javax.cache.cache_manager", provided);
		}

		@Bean
		Runnable remover(javax.cache.CacheManager provided) {
			return () -> provided.getCache("prices").remove("a");
		}

		@Bean
		Runnable aware(javax.cache.CacheManager provided, ClusterCaches caches) {
			return () -> caches.evictOnOthers("prices", "a");
		}

	}

	static class ListeningManager extends ConcurrentMapCacheManager {

		ListeningManager() {
			super("prices");
		}

		@EventListener
		void changed(String symbol) {
			getCache("prices").evict(symbol);
		}

	}

	/**
	 * Simulates a cache manager that keeps separate caches for each tenant. Outside a
	 * request there is no tenant, so the manager lists no caches.
	 */
	static class TenantListeningManager implements CacheManager {

		@Override
		public Cache getCache(String name) {
			return null;
		}

		@Override
		public Collection<String> getCacheNames() {
			return List.of();
		}

		@EventListener
		void changed(String symbol) {
			getCache("prices").evict(symbol);
		}

	}

	@EnableAutoConfiguration
	static class ListsNoCache {

		@Bean
		CacheManager listening() {
			return new TenantListeningManager();
		}

	}

	@EnableAutoConfiguration
	static class WithoutCaches {

	}

	@ClusterEvent("price-changed")
	record PriceChanged(String symbol) {

	}

	/**
	 * A cache manager that clears its cache on events that every instance receives. Each
	 * instance clears its own copy, so the starter must not warn about stale entries.
	 */
	static class ClusterAwareManager extends ConcurrentMapCacheManager {

		@EventListener({ PriceChanged.class, ContextClosedEvent.class })
		void clear() {
			getCache("prices").clear();
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(ClusterAwareManager.class)
	static class OwnManagers {

		@Bean
		@Primary
		CacheManager listening() {
			return new ListeningManager();
		}

		@Bean
		CacheManager aware(ClusterCaches caches) {
			return new ListeningManager();
		}

	}

	@EnableAutoConfiguration
	static class WithoutAnnotations {

		@Bean
		@Primary
		CacheManager first() {
			return new ConcurrentMapCacheManager("prices");
		}

	}

	static class WithAnAnnotation extends WithoutAnnotations {

		@CacheEvict("prices")
		void change() {
		}

	}

	@EnableCaching
	@Import(WithoutAnnotations.class)
	static class TwoManagers {

		@Bean
		CacheManager second() {
			return new ConcurrentMapCacheManager("rates");
		}

		@Bean
		Object both(CacheManager first, @Qualifier("second") CacheManager second) {
			return new Object();
		}

	}

	@EnableCaching
	static class Dependents extends WithoutAnnotations {

		@Bean
		@DependsOn("first")
		Object entityManagerFactory() {
			return new Object();
		}

		@Bean
		@DependsOn("first")
		Object injected(CacheManager manager) {
			return new Object();
		}

	}

}
