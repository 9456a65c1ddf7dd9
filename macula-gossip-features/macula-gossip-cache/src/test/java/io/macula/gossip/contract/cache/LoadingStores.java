package io.macula.gossip.contract.cache;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import org.cache2k.extra.spring.SpringCache2kCacheManager;
import org.cache2k.jcache.provider.JCacheProvider;
import org.ehcache.jsr107.EhcacheCachingProvider;

import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;

/**
 * Creates read-through caches whose loader runs the {@link Load} of the calling thread.
 */
final class LoadingStores {

	private static final ThreadLocal<Load> current = new ThreadLocal<>();

	private LoadingStores() {
	}

	static Integer with(Load load, Supplier<Integer> read) {
		current.set(load);
		try {
			return read.get();
		}
		finally {
			current.remove();
		}
	}

	static CacheManager create(Store store, String name, ClassLoader loader) {
		return switch (store) {
			case CAFFEINE -> caffeine(name);
			case CACHE2K -> cache2k(name);
			case JCACHE_EHCACHE -> jcache(new EhcacheCachingProvider().getCacheManager(null, loader), name);
			case JCACHE_CAFFEINE -> jcache(new CaffeineCachingProvider().getCacheManager(null, loader), name);
			case JCACHE_CACHE2K -> jcache(new JCacheProvider().getCacheManager(URI.create(name), loader), name);
			case SIMPLE -> throw new IllegalArgumentException("The simple cache has no loader");
		};
	}

	private static CacheManager caffeine(String name) {
		CaffeineCacheManager manager = new CaffeineCacheManager(name);
		manager.setCacheLoader(new Loader()::load);
		return manager;
	}

	private static CacheManager cache2k(String name) {
		SpringCache2kCacheManager manager = new SpringCache2kCacheManager(UUID.randomUUID().toString());
		manager.addCache(name,
				(builder) -> builder.keyType(Object.class).valueType(Object.class).loader(new Loader()::load));
		return manager;
	}

	private static CacheManager jcache(javax.cache.CacheManager provided, String name) {
		provided.createCache(name,
				new MutableConfiguration<>().setStoreByValue(false)
					.setReadThrough(true)
					.setCacheLoaderFactory(Loader::new));
		JCacheCacheManager manager = new JCacheCacheManager(provided);
		manager.initializeCaches();
		return manager;
	}

	private static final class Loader implements CacheLoader<Object, Object> {

		@Override
		public Object load(Object key) {
			return current.get().run();
		}

		@Override
		public Map<Object, Object> loadAll(Iterable<?> keys) {
			Map<Object, Object> rows = new HashMap<>();
			keys.forEach((key) -> rows.put(key, load(key)));
			return rows;
		}

	}

}
