package io.macula.gossip.contract.cache;

import java.util.Set;

import io.macula.gossip.cache.ClusterCaches;

import org.springframework.cache.Cache;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * How an application evicts an entry.
 */
enum Way {

	CACHE_EVICT, CACHE_EVICT_BEFORE, CACHE_EVICT_ALL, CACHE_PUT, CLUSTER_EVICT, CLUSTER_CLEAR, DIRECT_EVICT,
	DIRECT_EVICT_IF_PRESENT, DIRECT_CLEAR, DIRECT_INVALIDATE, DIRECT_ACTUATOR;

	boolean isDirect() {
		return name().startsWith("DIRECT");
	}

	boolean clears() {
		return Set.of(CACHE_EVICT_ALL, CLUSTER_CLEAR, DIRECT_CLEAR, DIRECT_INVALIDATE, DIRECT_ACTUATOR).contains(this);
	}

	void evict(ApplicationContext context, Cache cache, Object key) {
		Changes changes = context.getBean(Changes.class);
		ClusterCaches caches = context.getBeanProvider(ClusterCaches.class).getIfAvailable();
		Runnable eviction = switch (this) {
			case CACHE_EVICT -> () -> changes.evict(cache, key);
			case CACHE_EVICT_BEFORE -> () -> changes.evictBefore(cache, key);
			case CACHE_EVICT_ALL -> () -> changes.clear(cache);
			case CACHE_PUT -> () -> changes.put(cache, key);
			case CLUSTER_EVICT -> (caches != null) ? () -> caches.evict(cache.getName(), key) : () -> cache.evict(key);
			case CLUSTER_CLEAR -> (caches != null) ? () -> caches.clear(cache.getName()) : cache::clear;
			case DIRECT_EVICT -> () -> cache.evict(key);
			case DIRECT_EVICT_IF_PRESENT -> () -> cache.evictIfPresent(key);
			case DIRECT_CLEAR -> cache::clear;
			case DIRECT_INVALIDATE -> cache::invalidate;
			// Use reflection, because the endpoint's package differs between Spring Boot
			// versions
			case DIRECT_ACTUATOR -> () -> ReflectionTestUtils.invokeMethod(context.getBean("cachesEndpoint"),
					"clearCache", cache.getName(), cache.getName());
		};
		eviction.run();
	}

}
