package io.macula.gossip.integration.cache;

import java.time.Duration;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.integration.fixture.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for cache eviction between applications in one JVM.
 */
class CacheEvictionIT {

	private final Cluster cluster = new Cluster();

	private ApplicationContext here;

	private ConfigurableApplicationContext there;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void clusterEvictionShouldNotInterfereWithSpringsCacheInfrastructure(boolean direct) {
		start("macula.gossip.cache.direct-evictions=" + direct, "macula.gossip.cache.names=*",
				"spring.cache.cache-names=prices", "spring.cache.caffeine.spec=recordStats", "spring.jmx.enabled=true",
				"spring.jmx.unique-names=true", "management.endpoints.jmx.exposure.include=caches");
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
	void entryShouldStayCachedWhenAnotherApplicationClearsItsCacheOrAnInstanceShutsDown() throws Exception {
		start("macula.gossip.cache.names=prices");
		ApplicationContext billing = this.cluster.start("billing", Prices.class, "macula.gossip.cache.names=prices");
		prices(this.here).get("a");
		prices(billing).clear();
		this.there.close();
		Awaitility.await().until(() -> this.here.getBean(GossipClusterService.class).getConnected().size() == 1);
		Awaitility.await().during(Duration.ofMillis(500)).until(() -> has(this.here, "a"));
		assertThatIllegalArgumentException().isThrownBy(() -> this.here.getBean(ClusterCaches.class).clear("users"))
			.withMessageContaining("macula.gossip.cache.names");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.here.getBean(ClusterCaches.class).evictOnOthers("users", "a"));
	}

	@Test
	void startUpShouldFailWhenCacheEvictionIsConfiguredInHeartbeatMode() {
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

	@EnableAutoConfiguration
	@EnableCaching
	static class Prices {

		@Cacheable("prices")
		String get(Object key) {
			return "loaded";
		}

		@CacheEvict(cacheNames = "prices", allEntries = true, beforeInvocation = true)
		void clear() {
		}

	}

}
