package io.macula.gossip.integration.cache;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.integration.fixture.Cluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for eviction with cache managers that keep separate caches for each tenant.
 */
@ExtendWith(OutputCaptureExtension.class)
class TenantCacheIT {

	private static final ThreadLocal<String> tenant = ThreadLocal.withInitial(() -> "public");

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "false, *", "true, *", "true, rates" })
	void evictionShouldRemoveATenantsEntryFromTheOtherInstance(boolean prefixing, String names) {
		Class<?> application = prefixing ? Prefixing.class : Routing.class;
		Rates first = start(application, names).getBean(Rates.class);
		Rates second = start(application, names).getBean(Rates.class);
		tenant.set("acme");
		long cached = second.get("EUR");
		System.gc();
		assertThat(second.get("EUR")).isEqualTo(cached);
		first.evict("EUR");
		Awaitility.await().pollInSameThread().until(() -> second.get("EUR") != cached);
	}

	@Test
	void repeatedCoverageChecksShouldCreateAtMostOneExtraCache(CapturedOutput output) {
		ApplicationContext context = start(Prefixing.class, "*");
		CacheManager manager = context.getBean(CacheManager.class);
		context.getBean(Rates.class).get("EUR");
		IntStream.range(0, 5).forEach((read) -> context.getBean(BroadcastCaches.class).coverage());
		assertThat(manager.getCacheNames()).containsExactly("public:rates");
		// Create a second cache, which no caching annotation names. The starter calls
		// getCache to find out whether the manager adds a prefix to its name. That call
		// creates a third cache. Further calls to coverage() must not create any more.
		manager.getCache("direct");
		IntStream.range(0, 5).forEach((read) -> context.getBean(BroadcastCaches.class).coverage());
		assertThat(manager.getCacheNames()).hasSize(3);
		assertThat(output.getOut()).doesNotContain("changes cache names");
	}

	private ApplicationContext start(Class<?> application, String names) {
		return this.cluster.start("orders", application, "macula.gossip.cache.names=" + names);
	}

	static class Rates {

		@Cacheable("rates")
		long get(String currency) {
			return System.nanoTime();
		}

		@CacheEvict("rates")
		void evict(String currency) {
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Rates.class)
	static class Routing implements CacheManager {

		private final Map<String, CacheManager> tenants = new ConcurrentHashMap<>();

		@Override
		public Cache getCache(String name) {
			return delegate().getCache(name);
		}

		@Override
		public Collection<String> getCacheNames() {
			return delegate().getCacheNames();
		}

		private CacheManager delegate() {
			return this.tenants.computeIfAbsent(tenant.get(), (key) -> new ConcurrentMapCacheManager());
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Rates.class)
	static class Prefixing extends ConcurrentMapCacheManager {

		@Override
		public Cache getCache(String name) {
			return super.getCache(tenant.get() + ":" + name);
		}

	}

}
