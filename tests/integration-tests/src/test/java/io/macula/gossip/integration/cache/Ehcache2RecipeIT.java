package io.macula.gossip.integration.cache;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.integration.fixture.Cluster;
import net.sf.ehcache.Ehcache;
import net.sf.ehcache.Element;
import net.sf.ehcache.config.CacheConfiguration;
import net.sf.ehcache.config.Configuration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.fail;

/**
 * Tests the adapter recipe in {@code docs/caches.md} for Ehcache 2, for which Spring has
 * no {@link Cache} implementation.
 */
class Ehcache2RecipeIT {

	private static final String NAMES = "macula.gossip.cache.names=permissions";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void evictionThroughAnEhcache2AdapterShouldRemoveTheEntryOnBothInstances() {
		ApplicationContext here = this.cluster.start("orders", Application.class, NAMES);
		ApplicationContext there = this.cluster.start("orders", Application.class, NAMES);
		List<Ehcache> stores = Stream.of(here, there).map((context) -> context.getBean(Ehcache.class)).toList();
		stores.forEach((store) -> store.putAll(List.of(new Element("ann", "admin"), new Element("bob", "user"))));
		ClusterCaches caches = here.getBean(ClusterCaches.class);
		caches.evict("permissions", "ann");
		Awaitility.await().until(() -> stores.stream().allMatch((store) -> store.get("ann") == null));
		assertThat(stores).allMatch((store) -> store.get("bob") != null);
		assertThatIllegalArgumentException().isThrownBy(() -> caches.evict("sessions", "ann"))
			.withMessageContaining("macula.gossip.cache.names");
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean(destroyMethod = "shutdown")
		net.sf.ehcache.CacheManager ehcaches() {
			return new net.sf.ehcache.CacheManager(new Configuration().name(UUID.randomUUID().toString())
				.updateCheck(false)
				.cache(new CacheConfiguration("permissions", 100)));
		}

		@Bean(destroyMethod = "")
		Ehcache permissions(net.sf.ehcache.CacheManager ehcaches) {
			return ehcaches.getEhcache("permissions");
		}

		@Bean(defaultCandidate = false)
		SimpleCacheManager permissionCaches(Ehcache permissions) {
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(new Adapter(permissions)));
			return manager;
		}

	}

	record Adapter(Ehcache store) implements Cache {

		@Override
		public String getName() {
			return this.store.getName();
		}

		@Override
		public Object getNativeCache() {
			return this.store;
		}

		@Override
		public ValueWrapper get(Object key) {
			return fail("The starter must only evict cache entries, but it read an entry");
		}

		@Override
		public <T> T get(Object key, Class<T> type) {
			return fail("The starter must only evict cache entries, but it read an entry");
		}

		@Override
		public <T> T get(Object key, Callable<T> loader) {
			return fail("The starter must only evict cache entries, but it read an entry");
		}

		@Override
		public void put(Object key, Object value) {
			fail("The starter must only evict cache entries, but it wrote an entry");
		}

		@Override
		public void evict(Object key) {
			this.store.remove(key);
		}

		@Override
		public void clear() {
			this.store.removeAll();
		}

	}

}
