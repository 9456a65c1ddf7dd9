package io.macula.gossip.contract.cache;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the recipes in {@code caches.md} for caches that Spring does not manage.
 */
@ExtendWith(OutputCaptureExtension.class)
class CacheRecipeContractIT {

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "false, ''", "true, ''", "true, true" })
	void evictionFromACacheStoredInABeanFieldShouldApplyOnBothInstances(boolean bootsManager, String direct,
			CapturedOutput output) {
		List<ConfigurableApplicationContext> instances = Stream
			.generate(() -> this.cluster.start(bootsManager ? Caching.class : Application.class, this.cluster::control,
					"macula.gossip.cache.names=tokens,roles", "macula.gossip.cache.direct-evictions=" + direct))
			.limit(2)
			.toList();
		List<Accounts> accounts = instances.stream().map((context) -> context.getBean(Accounts.class)).toList();
		List<Map<Object, Object>> stores = accounts.stream()
			.<Map<Object, Object>>flatMap((each) -> Stream.of(each.tokens().asMap(), each.roles()))
			.toList();
		stores.forEach((store) -> store.putAll(Map.of("ann", "old", "bob", "other")));
		accounts.get(0).revoke("ann");
		Awaitility.await()
			.untilAsserted(() -> assertThat(stores).allSatisfy((store) -> assertThat(store).containsOnlyKeys("bob")));
		if (bootsManager) {
			Caching annotated = instances.get(0).getBean(Caching.class);
			assertThat(annotated.price()).isSameAs(annotated.price());
		}
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void evictOnOthersShouldRemoveTheEntryFromTheRemoteJCache() {
		ConfigurableApplicationContext sender = startWithJCache();
		ConfigurableApplicationContext receiver = startWithJCache();
		javax.cache.Cache<Object, Object> users = receiver.getBean(JCacheCacheManager.class)
			.getCacheManager()
			.getCache("users");
		users.put("ann", "old");
		sender.getBean(ClusterCaches.class).evictOnOthers("users", "ann");
		Awaitility.await().until(() -> !users.containsKey("ann"));
	}

	private ConfigurableApplicationContext startWithJCache() {
		ClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader());
		return this.cluster.start(Changes.class,
				(beans) -> beans.registerBean(CacheManager.class,
						() -> Store.JCACHE_EHCACHE.create("users", Option.PLAIN, new SideEffects(), loader)),
				"macula.gossip.cache.names=users");
	}

	record Accounts(Cache<Object, Object> tokens, ConcurrentMap<Object, Object> roles, ClusterCaches caches) {

		void revoke(String login) {
			this.caches.evict("tokens", login);
			this.caches.evict("roles", login);
		}

	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		Accounts accounts(ClusterCaches caches) {
			return new Accounts(Caffeine.newBuilder().build(), new ConcurrentHashMap<>(), caches);
		}

		@Bean(defaultCandidate = false)
		SimpleCacheManager accountCaches(Accounts accounts) {
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(new CaffeineCache("tokens", accounts.tokens(), false),
					new ConcurrentMapCache("roles", accounts.roles(), false)));
			return manager;
		}

	}

	@EnableCaching
	@Import(Application.class)
	static class Caching {

		@Cacheable("prices")
		Object price() {
			return new Object();
		}

	}

}
