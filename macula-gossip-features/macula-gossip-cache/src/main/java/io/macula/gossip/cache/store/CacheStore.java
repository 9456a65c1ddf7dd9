package io.macula.gossip.cache.store;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.cache.library.CacheLibrary;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;

/**
 * Where a cache keeps its entries, judged by its native cache.
 */
public enum CacheStore {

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

	private static final boolean CAFFEINE = CacheLibrary.CAFFEINE.isPresent();

	private static final boolean JCACHE = CacheLibrary.JCACHE.isPresent();

	private static final boolean CACHE2K = CacheLibrary.CACHE2K.isPresent();

	private static final boolean TERRACOTTA = CacheLibrary.TERRACOTTA.isPresent();

	private static final List<String> LOCAL_JCACHES = List.of("com.github.benmanes.caffeine.", "org.cache2k.",
			"org.ehcache.", "org.jsr107.ri.");

	private static final List<String> SHARED_STORES = List.of("org.springframework.data.redis.", "org.redisson.",
			"io.lettuce.", "redis.clients.", "com.hazelcast.", "org.springframework.data.couchbase.", "com.couchbase.",
			"org.infinispan.client.", "org.infinispan.hibernate.", "org.infinispan.jcache.remote.",
			"org.apache.ignite.", "org.apache.geode.", "com.tangosol.", "net.spy.memcached.", "net.rubyeye.xmemcached.",
			"io.sixhours.memcached.");

	private static final ClassValue<Boolean> SHARED_CLASSES = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return SHARED_STORES.stream().anyMatch(type.getName()::startsWith);
		}

	};

	public static CacheStore of(Cache cache) {
		Object store = cache.getNativeCache();
		if (isShared(store) || isShared(cache)) {
			return SHARED;
		}
		// An instance without caching still evicts on the others
		return (entriesOf(store) != null || store instanceof NoOpCache || isLocalJCache(store) || isCache2k(store))
				? LOCAL : UNKNOWN;
	}

	public static CacheMemory memoryOf(Cache cache) {
		Object store = cache.getNativeCache();
		if (isJCache(store)) {
			return new JCacheMemory(cache);
		}
		return isCache2k(store) ? new Cache2kMemory(cache) : new CacheMemory(cache);
	}

	public static boolean isSharedClass(Class<?> type) {
		return SHARED_CLASSES.get(type);
	}

	public static boolean isShared(Object store) {
		return isSharedClass(store.getClass());
	}

	public static boolean isCaffeine(Object store) {
		return CAFFEINE && store instanceof com.github.benmanes.caffeine.cache.Cache;
	}

	private static boolean isCache2k(Object store) {
		return CACHE2K && store instanceof org.cache2k.Cache;
	}

	public static boolean isJCache(Object store) {
		return JCACHE && store instanceof javax.cache.Cache;
	}

	private static boolean isLocalJCache(Object store) {
		return isJCache(store) && isIn(LOCAL_JCACHES, store) && !(TERRACOTTA && isIn(List.of("org.ehcache."), store));
	}

	/**
	 * Return a live view of a map or a Caffeine cache, or {@code null} for another store.
	 */
	static @Nullable Map<?, ?> entriesOf(Object store) {
		if (store instanceof ConcurrentHashMap<?, ?> map) {
			return map;
		}
		return isCaffeine(store) ? ((com.github.benmanes.caffeine.cache.Cache<?, ?>) store).asMap() : null;
	}

	private static boolean isIn(List<String> packages, Object object) {
		return packages.stream().anyMatch(object.getClass().getName()::startsWith);
	}

}
