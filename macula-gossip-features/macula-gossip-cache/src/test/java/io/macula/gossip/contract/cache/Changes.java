package io.macula.gossip.contract.cache;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import org.awaitility.Awaitility;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

/**
 * An application with cache-annotated methods. Each method acts on the cache that is
 * passed as its first argument.
 */
@EnableAutoConfiguration
@EnableCaching
@Import(Changes.FirstArgument.class)
class Changes {

	@Cacheable(key = "#key", unless = "#result == null")
	String read(Cache cache, Object key, String row) {
		return row;
	}

	@Cacheable(key = "#key", sync = true)
	String load(Cache cache, Object key, Runnable meanwhile) {
		meanwhile.run();
		return "old";
	}

	@Cacheable(key = "#key", sync = true)
	Mono<String> loadLater(Cache cache, Object key, Mono<String> row) {
		return row;
	}

	@CacheEvict(key = "#key")
	void evict(Cache cache, Object key) {
	}

	@CacheEvict(key = "#key", beforeInvocation = true)
	void evictBefore(Cache cache, Object key) {
	}

	@CachePut(key = "#key")
	String put(Cache cache, Object key) {
		return "new";
	}

	@CacheEvict(allEntries = true)
	void clear(Cache cache) {
	}

	static void deliver(Cluster cluster, ApplicationContext sender, ApplicationContext receiver) {
		deliver(cluster, sender, receiver, () -> {
		});
	}

	/**
	 * Run a cache change on the sender, and wait until the receiver has applied it. To
	 * detect that moment, this method caches a marker entry on the receiver, and the
	 * sender evicts the marker after the change. Evictions arrive in order, so the change
	 * has been applied once the marker is gone. If the change stops the sender's node,
	 * the receiver clears its caches, which also removes the marker.
	 */
	static void deliver(Cluster cluster, ApplicationContext sender, ApplicationContext receiver, Runnable change) {
		Cache markers = receiver.getBean("markers", CacheManager.class).getCache("markers");
		UUID marker = UUID.randomUUID();
		markers.get(marker, () -> "");
		change.run();
		if (Cluster.service(sender).isRunning()) {
			sender.getBean(ClusterCaches.class).evictOnOthers("markers", marker);
		}
		cluster.settle();
		Awaitility.await()
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(1))
			.until(() -> markers.get(marker) == null);
		cluster.settle();
	}

	static class FirstArgument implements CachingConfigurer {

		@Override
		public CacheResolver cacheResolver() {
			return (context) -> List.of((Cache) context.getArgs()[0]);
		}

	}

}
