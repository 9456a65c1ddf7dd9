package io.macula.gossip.integration;

import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.testing.TestTransactions;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for cache eviction between applications in one JVM.
 */
@ExtendWith(OutputCaptureExtension.class)
class CacheEvictionTests {

	private static final List<Object> KEYS = List.of("a", 1, 1L, new UUID(1, 2), DayOfWeek.MONDAY, new Sku("a", 1),
			new Sku("a", 2));

	private final Cluster cluster = new Cluster();

	private ApplicationContext here;

	private ConfigurableApplicationContext there;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "caffeine", "simple" })
	void whenAnEntryIsEvictedOrPutShouldEvictOnlyThatEntryElsewhere(String type) {
		start("spring.cache.type=" + type, "macula.gossip.cache.names=prices");
		for (Object key : KEYS) {
			KEYS.forEach(prices(this.there)::get);
			prices(this.here).evict(key);
			Awaitility.await().until(() -> !has(this.there, key));
			assertThat(KEYS).filteredOn((other) -> has(this.there, other)).hasSize(KEYS.size() - 1);
		}
		prices(this.there).get("a", DayOfWeek.MONDAY);
		prices(this.there).get("a", DayOfWeek.FRIDAY);
		prices(this.here).put("a", DayOfWeek.MONDAY);
		Awaitility.await().until(() -> !has(this.there, new SimpleKey("a", DayOfWeek.MONDAY)));
		assertThat(has(this.there, new SimpleKey("a", DayOfWeek.FRIDAY))).isTrue();
		assertThat(has(this.here, new SimpleKey("a", DayOfWeek.MONDAY))).isTrue();
		assertThat(Cluster.count(this.there, "caches", "published")).as("fills and echoes").isZero();

		prices(this.here).clear();
		Awaitility.await().until(() -> !has(this.there, "a"));
	}

	@Test
	void whenEvictedOnOthersShouldKeepTheLocalEntry() {
		start("macula.gossip.cache.names=prices");
		prices(this.here).get("a");
		List.of("a", "b").forEach(prices(this.there)::get);
		ClusterCaches caches = this.here.getBean(ClusterCaches.class);
		caches.evictOnOthers("prices", "a");
		Awaitility.await().until(() -> !has(this.there, "a"));
		assertThat(has(this.there, "b")).isTrue();
		assertThat(has(this.here, "a")).isTrue();
		assertThatIllegalArgumentException().isThrownBy(() -> caches.evictOnOthers("users", "a"))
			.withMessageContaining("macula.gossip.cache.names");
	}

	@Test
	void whenInATransactionShouldEvictElsewhereAfterTheCommit() {
		start("macula.gossip.cache.names=prices");
		List.of("a", "b").forEach(prices(this.there)::get);
		TestTransactions.rollBack(() -> prices(this.here).evict("a"));
		TestTransactions.commit(() -> {
			prices(this.here).evict("b");
			assertThat(Cluster.count(this.here, "caches", "published")).isZero();
			prices(this.here).get("b");
		});
		assertThat(has(this.here, "b")).as("cached before the commit").isFalse();
		Awaitility.await().until(() -> !has(this.there, "b"));
		assertThat(has(this.there, "a")).isFalse();
	}

	@Test
	void whenAKeyCannotBeIdentifiedShouldClearAndLogOnce(CapturedOutput output) {
		start("macula.gossip.cache.names=prices");
		prices(this.there).get("a");
		prices(this.here).evict(new Object());
		prices(this.here).evict(new Object());
		Awaitility.await().until(() -> !has(this.there, "a"));
		assertThat(output.getOut()).containsOnlyOnce("Evictions clear the whole cache 'prices'");
	}

	@Test
	void whenEnabledShouldLeaveManagersMetricsAndLoadBalancerAlone() {
		start("macula.gossip.cache.names=*", "spring.cache.cache-names=prices",
				"spring.cache.caffeine.spec=recordStats", "spring.jmx.enabled=true", "spring.jmx.unique-names=true",
				"management.endpoints.jmx.exposure.include=caches");
		Cache balancer = this.there.getBean(LoadBalancerCacheManager.class)
			.getCache("CachingServiceInstanceListSupplierCache");
		balancer.put("orders", "instances");
		prices(this.there).get("a");
		prices(this.there).get("a");
		this.here.getBean(ClusterCaches.class).clear(balancer.getName());
		this.here.getBean(ClusterCaches.class).evict("prices", "a");
		Awaitility.await()
			.until(() -> this.there.getBean(MeterRegistry.class)
				.get("cache.size")
				.tag("cache", "prices")
				.gauge()
				.value() == 0);
		assertThat(balancer.get("orders")).isNotNull();
		assertThat(this.there.getBean(CaffeineCacheManager.class).getCache("prices")).isInstanceOf(CaffeineCache.class);
		assertThat(this.there.getBean(MeterRegistry.class)
			.get("cache.gets")
			.tags("cache", "prices", "result", "hit")
			.functionCounter()
			.count()).isOne();
		assertThat(this.there.getBean(CachesEndpoint.class).cache("prices", null).getTarget()).contains("caffeine");
	}

	@Test
	void whenAnInstanceStopsNormallyOrAnotherApplicationEvictsShouldKeepTheEntries() throws Exception {
		start("macula.gossip.cache.names=prices");
		ApplicationContext billing = this.cluster.start("billing", Prices.class, "macula.gossip.cache.names=prices");
		prices(this.here).get("a");
		prices(billing).clear();
		this.there.close();
		Awaitility.await().until(() -> this.here.getBean(GossipClusterService.class).getConnected().size() == 1);
		Awaitility.await().during(Duration.ofMillis(500)).until(() -> has(this.here, "a"));
		assertThatIllegalArgumentException().isThrownBy(() -> this.here.getBean(ClusterCaches.class).clear("users"))
			.withMessageContaining("macula.gossip.cache.names");
	}

	@Test
	void whenInHeartbeatModeShouldFailAtStartUp() {
		assertThatThrownBy(() -> start("macula.gossip.cache.names=prices", "macula.gossip.connection-mode=heartbeat"))
			.rootCause()
			.hasMessageContainingAll("cache.names", "connection-mode");
	}

	private void start(String... properties) {
		this.here = this.cluster.start("orders", Prices.class, properties);
		this.there = this.cluster.start("orders", Prices.class, properties);
	}

	private static Prices prices(ApplicationContext context) {
		return context.getBean(Prices.class);
	}

	private static boolean has(ApplicationContext context, Object key) {
		return context.getBean(CacheManager.class).getCache("prices").get(key) != null;
	}

	private record Sku(String name, int size) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Prices {

		@Cacheable("prices")
		String get(Object key) {
			return "loaded";
		}

		@Cacheable("prices")
		String get(String symbol, DayOfWeek day) {
			return "loaded";
		}

		@CachePut("prices")
		String put(String symbol, DayOfWeek day) {
			return "put";
		}

		@CacheEvict(cacheNames = "prices", cacheManager = "cacheManager")
		void evict(Object key) {
		}

		@CacheEvict(cacheNames = "prices", allEntries = true, beforeInvocation = true)
		void clear() {
		}

	}

}
