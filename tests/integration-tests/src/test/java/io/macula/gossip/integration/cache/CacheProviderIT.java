package io.macula.gossip.integration.cache;

import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ConcurrentReferenceHashMap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for cache eviction with several cache managers, with a shared store (Redis), and
 * with store types that the starter does not recognize.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class CacheProviderIT {

	private static final String PRICES = "macula.gossip.cache.names=prices";

	private static final String ALL = "macula.gossip.cache.names=*";

	private final Cluster cluster = new Cluster();

	private ConfigurableApplicationContext here;

	private ConfigurableApplicationContext there;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void garbageCollectionShouldNotStopEvictionsFromReachingCustomCaches() {
		start(Hidden.class, PRICES);
		Hidden hidden = this.there.getBean(Hidden.class);
		UUID managed = hidden.managed("a");
		UUID resolved = hidden.resolved("a");
		System.gc();
		this.here.getBean(Hidden.class).evict("a");
		Awaitility.await().until(() -> !hidden.managed("a").equals(managed) && !hidden.resolved("a").equals(resolved));
	}

	@Test
	@Requires(RedisServer.Installed.class)
	void whenLocalAndRedisCachesShareANameShouldEvictOnlyFromTheLocalCache(CapturedOutput output) throws Exception {
		try (RedisServer server = new RedisServer(Loopback.freePort())) {
			start(WithRedis.class, PRICES, "redis=" + server.port(), "spring.jmx.enabled=true",
					"spring.jmx.unique-names=true", "management.endpoints.jmx.exposure.include=gossip");
			this.here.getBean(WithRedis.class).putShared("a");
			Awaitility.await().until(() -> redis(this.there).get("a") != null);
			cache(this.there).put("a", "local");
			cache(this.there).put("b", "local");
			this.here.getBean(Prices.class).evict("a");
			Awaitility.await().until(() -> cache(this.there).get("a") == null);
			// Simulate a crash by stopping the gossip service without closing the
			// context. The other instance may have missed evictions, so it clears its
			// local cache.
			this.here.getBean(GossipClusterService.class).stop();
			Awaitility.await().until(() -> cache(this.there).get("b") == null);
			Awaitility.await().during(Duration.ofMillis(300)).until(() -> redis(this.there).get("a") != null);

			assertThat(output.getOut()).contains("Skipping the cache 'prices' of 'redis'");
			assertThat(this.there.getBean(GossipEndpoint.class).cluster("default").caches())
				.extracting("name", "manager", "covered")
				.containsExactlyInAnyOrder(tuple("prices", "local", true), tuple("prices", "redis", false));
			this.cluster.close();
		}
	}

	@Test
	@Requires(RedisServer.Installed.class)
	void explicitEvictionShouldRemoveTheEntryFromARedisCache() throws Exception {
		try (RedisServer server = new RedisServer(Loopback.freePort())) {
			ApplicationContext context = this.cluster.start("orders", WithRedis.class, PRICES, "redis=" + server.port(),
					"local=", "macula.gossip.cache.direct-evictions=true");
			context.getBean(WithRedis.class).putShared("a");
			Awaitility.await().until(() -> redis(context).get("a") != null);
			context.getBean(ClusterCaches.class).evict("prices", "a");
			Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> redis(context).get("a") == null);
			this.cluster.close();
		}
	}

	@Test
	void cacheOfAnUnknownTypeShouldReceiveEvictionsOnlyWhenListedByName(CapturedOutput output) {
		ApplicationContext wildcard = this.cluster.start("billing", WithUnknownStore.class, ALL);
		wildcard.getBean(Prices.class).evict("a");
		wildcard.getBean(Prices.class).evict("a");
		assertThat(output.getOut()).containsOnlyOnce("Skipping the cache 'prices'");
		cache(wildcard).put("a", "local");
		wildcard.getBean(ClusterCaches.class).evict("prices", "a");
		assertThat(cache(wildcard).get("a")).isNull();

		start(WithUnknownStore.class, PRICES);
		assertEvictsOnlyTheEntry(List.of("a", "b"));
	}

	@Test
	void whenAConfiguredCacheNameMatchesNoCacheShouldSuggestTheMostSimilarName(CapturedOutput output) {
		this.cluster.start("orders", Plain.class, "macula.gossip.cache.names=price,slow");
		assertThat(output.getOut()).containsPattern("WARN.*'price'.*Did you mean 'prices'").doesNotContain("'slow'");
	}

	@Test
	void evictionShouldScanTheKeysOfATransactionAwareCacheOnlyOnce() {
		start(TransactionAware.class, PRICES);
		IntStream.range(0, 3000).forEach((call) -> this.there.getBean(Prices.class).get(new Sku(1)));
		this.here.getBean(Prices.class).evict(new Sku(1));
		Awaitility.await().until(() -> cache(this.there).get(new Sku(1)) == null);
		Awaitility.await()
			.during(Duration.ofMillis(300))
			.until(() -> this.there.getBean(TransactionAware.class).searches.get() == 1);
	}

	@Test
	void whenASlowLoadBlocksEvictionInOneCacheShouldStillEvictFromOtherCaches() throws Exception {
		start(Plain.class, ALL);
		CountDownLatch loading = new CountDownLatch(1);
		CompletableFuture<String> loaded = new CompletableFuture<>();
		CompletableFuture<String> load = CompletableFuture
			.supplyAsync(() -> this.there.getBean(Prices.class).slow("a", () -> {
				loading.countDown();
				return loaded.join();
			}));
		try {
			loading.await();
			cache(this.there).put("a", "local");
			this.here.getBean(ClusterCaches.class).evict("slow", "a");
			this.here.getBean(Prices.class).evict("a");
			Awaitility.await().until(() -> cache(this.there).get("a") == null);
		}
		finally {
			loaded.complete("old");
		}
		load.join();
		Awaitility.await().until(() -> this.there.getBean(CacheManager.class).getCache("slow").get("a") == null);
	}

	private void assertEvictsOnlyTheEntry(List<Object> keys) {
		for (Object key : keys) {
			keys.forEach((other) -> cache(this.there).put(other, "local"));
			this.here.getBean(Prices.class).evict(key);
			Awaitility.await().until(() -> cache(this.there).get(key) == null);
			assertThat(keys).as("cache keys that are missing after the key %s was evicted", key)
				.filteredOn((other) -> cache(this.there).get(other) == null)
				.containsExactly(key);
		}
	}

	private void start(Class<?> source, String... properties) {
		this.here = this.cluster.start("orders", source, properties);
		this.there = this.cluster.start("orders", source, properties);
	}

	private static Cache cache(ApplicationContext context) {
		return context.getBean(CacheManager.class).getCache("prices");
	}

	private static Cache redis(ApplicationContext context) {
		return context.getBean(RedisCacheManager.class).getCache("prices");
	}

	private static CacheManager managerOf(Cache cache) {
		SimpleCacheManager manager = new SimpleCacheManager();
		manager.setCaches(List.of(cache));
		manager.initializeCaches();
		return manager;
	}

	record Sku(int number) implements Serializable {
	}

	static class Prices {

		@Cacheable("prices")
		String get(Object key) {
			return "loaded";
		}

		@Cacheable(cacheNames = "slow", key = "#key", sync = true)
		String slow(String key, Supplier<String> loader) {
			return loader.get();
		}

		@CacheEvict("prices")
		void evict(Object key) {
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Prices.class)
	static class Plain {

	}

	static class Hidden extends Plain {

		@Bean(defaultCandidate = false)
		static CacheManager hidden() {
			return new CaffeineCacheManager();
		}

		@Bean(defaultCandidate = false)
		static CacheResolver resolver() {
			Cache cache = new ConcurrentMapCache("prices");
			return (context) -> List.of(new TransactionAwareCacheDecorator(cache));
		}

		@Cacheable(cacheNames = "prices", cacheManager = "hidden")
		UUID managed(String key) {
			return UUID.randomUUID();
		}

		@Cacheable(cacheResolver = "resolver")
		UUID resolved(String key) {
			return UUID.randomUUID();
		}

		@CacheEvict(cacheNames = "prices", cacheManager = "hidden")
		void evict(String key) {
		}

	}

	static class WithRedis extends Plain {

		@Bean
		@Primary
		static CacheManager local(@Value("${local:prices}") String name) {
			return name.isEmpty() ? new CaffeineCacheManager() : new CaffeineCacheManager(name);
		}

		@Bean
		static LettuceConnectionFactory connections(@Value("${redis}") int port) {
			return new LettuceConnectionFactory("127.0.0.1", port);
		}

		@Bean
		static RedisCacheManager redis(LettuceConnectionFactory connections) {
			return RedisCacheManager.create(connections);
		}

		@CachePut(cacheNames = "prices", cacheManager = "redis")
		String putShared(String key) {
			return "shared";
		}

	}

	static class WithUnknownStore extends Plain {

		@Bean
		static CacheManager cacheManager() {
			return managerOf(new ConcurrentMapCache("prices", new ConcurrentReferenceHashMap<>(), true));
		}

	}

	static class TransactionAware extends Plain {

		private final AtomicInteger searches = new AtomicInteger();

		@Bean
		CacheManager cacheManager() {
			return new TransactionAwareCacheManagerProxy(
					managerOf(new ConcurrentMapCache("prices", new ConcurrentHashMap<>() {

						@Override
						public KeySetView<Object, Object> keySet() {
							TransactionAware.this.searches.incrementAndGet();
							return super.keySet();
						}

					}, true)));
		}

	}

}
