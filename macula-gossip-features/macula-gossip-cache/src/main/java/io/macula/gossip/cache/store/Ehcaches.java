package io.macula.gossip.cache.store;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

import javax.cache.Cache;

import org.ehcache.core.InternalCache;
import org.ehcache.core.spi.store.Store;
import org.ehcache.spi.resilience.StoreAccessException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Reads from Ehcache's internals what the JCache API does not offer: whether a cache has
 * a loader or a writer, and its keys without side effects.
 */
final class Ehcaches {

	private Ehcaches() {
	}

	/**
	 * Ehcache's own configuration does not tell a loader from a writer.
	 * @param configured what JCache's configuration says of the one in question
	 */
	static boolean hasLoaderOrWriter(Cache<?, ?> cache, BooleanSupplier configured) {
		Object loaderWriter = cache.unwrap(InternalCache.class).getCacheLoaderWriter();
		return loaderWriter != null
				&& (!loaderWriter.getClass().getName().startsWith("org.ehcache.jsr107.") || configured.getAsBoolean());
	}

	/**
	 * List the keys from the cache's store. Ehcache's public iterators renew each entry
	 * and count a hit.
	 * @return {@code null} if the store is not accessible
	 */
	static @Nullable List<Object> keys(Cache<?, ?> cache) {
		Object ehcache = cache.unwrap(InternalCache.class);
		Field field = ReflectionUtils.findField(ehcache.getClass(), "store");
		if (field == null || !field.trySetAccessible()
				|| !(ReflectionUtils.getField(field, ehcache) instanceof Store<?, ?> store)) {
			return null;
		}
		List<Object> keys = new ArrayList<>();
		Store.Iterator<? extends org.ehcache.Cache.Entry<?, ?>> entries = store.iterator();
		try {
			while (entries.hasNext()) {
				keys.add(entries.next().getKey());
			}
			return keys;
		}
		catch (StoreAccessException ex) {
			return null;
		}
	}

}
