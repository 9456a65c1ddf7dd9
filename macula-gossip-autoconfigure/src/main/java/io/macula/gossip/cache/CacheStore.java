package io.macula.gossip.cache;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.util.ClassUtils;

/**
 * Where a cache keeps its entries, judged by its native cache.
 */
enum CacheStore {

	/**
	 * In this JVM.
	 */
	LOCAL,

	/**
	 * In a server or a data grid that all instances use.
	 */
	SHARED,

	/**
	 * In a store that is neither known to be local nor to be shared.
	 */
	UNKNOWN;

	private static final boolean CAFFEINE = isPresent("com.github.benmanes.caffeine.cache.Cache");

	private static final boolean JCACHE = isPresent("javax.cache.Cache");

	private static final boolean TERRACOTTA = isPresent("org.ehcache.clustered.client.config.ClusteredResourceType");

	private static final List<String> LOCAL_JCACHES = List.of("com.github.benmanes.caffeine.", "org.cache2k.",
			"org.ehcache.", "org.jsr107.ri.");

	private static final List<String> SHARED_STORES = List.of("org.springframework.data.redis.", "org.redisson.",
			"io.lettuce.", "redis.clients.", "com.hazelcast.", "org.springframework.data.couchbase.", "com.couchbase.",
			"org.infinispan.client.", "org.infinispan.hibernate.", "org.infinispan.jcache.remote.",
			"org.apache.ignite.", "org.apache.geode.", "com.tangosol.", "net.spy.memcached.", "net.rubyeye.xmemcached.",
			"io.sixhours.memcached.");

	static CacheStore of(Cache cache) {
		Object store = cache.getNativeCache();
		if (isShared(store) || isShared(cache)) {
			return SHARED;
		}
		return (keysOf(store) != null) ? LOCAL : UNKNOWN;
	}

	static boolean isShared(Object store) {
		return isIn(SHARED_STORES, store);
	}

	static boolean isJCache(Object store) {
		return JCACHE && JCacheKeys.of(store) != null;
	}

	/**
	 * Return a live view of the keys of a local store, or {@code null} for another store.
	 */
	static @Nullable Iterable<?> keysOf(Object store) {
		if (store instanceof ConcurrentHashMap<?, ?> map) {
			return () -> map.keySet().stream().map(Object.class::cast).iterator();
		}
		if (JCACHE && isIn(LOCAL_JCACHES, store) && !(TERRACOTTA && isIn(List.of("org.ehcache."), store))) {
			Iterable<?> keys = JCacheKeys.of(store);
			if (keys != null) {
				return keys;
			}
		}
		return CAFFEINE ? CaffeineKeys.of(store) : null;
	}

	private static boolean isIn(List<String> packages, Object object) {
		return packages.stream().anyMatch(object.getClass().getName()::startsWith);
	}

	private static boolean isPresent(String type) {
		return ClassUtils.isPresent(type, CacheStore.class.getClassLoader());
	}

	private static final class CaffeineKeys {

		static @Nullable Iterable<?> of(Object store) {
			return (store instanceof com.github.benmanes.caffeine.cache.Cache<?, ?> cache) ? cache.asMap().keySet()
					: null;
		}

	}

	private static final class JCacheKeys {

		static @Nullable Iterable<?> of(Object store) {
			if (!(store instanceof javax.cache.Cache<?, ?> cache)) {
				return null;
			}
			// An entry that expires during the iteration is null
			return () -> StreamSupport.stream(cache.spliterator(), false)
				.filter(Objects::nonNull)
				.<Object>map(javax.cache.Cache.Entry::getKey)
				.iterator();
		}

	}

}
