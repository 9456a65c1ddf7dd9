package io.macula.gossip.cache.store;

import java.lang.reflect.Field;

import org.cache2k.operation.CacheInfo;

import org.springframework.cache.Cache;
import org.springframework.util.ReflectionUtils;

/**
 * Lists the keys of a cache2k cache, and finds out whether it has a writer or a loader.
 * In cache2k, removing an entry calls the writer, which may delete a database row. So
 * another instance's eviction clears such a cache instead, which calls no writer.
 */
final class Cache2kMemory extends CacheMemory {

	private final org.cache2k.Cache<?, ?> store;

	Cache2kMemory(Cache cache) {
		super(cache);
		this.store = (org.cache2k.Cache<?, ?>) cache.getNativeCache();
	}

	/**
	 * The API of cache2k does not show a writer. Its {@code HeapCache} never has one.
	 */
	static boolean hasWriter(Object store) {
		Field writer = ReflectionUtils.findField(store.getClass(), "writer");
		return (writer != null && writer.trySetAccessible()) ? ReflectionUtils.getField(writer, store) != null
				: !store.getClass().getName().endsWith("HeapCache");
	}

	@Override
	public boolean hasWriter() {
		return hasWriter(this.store);
	}

	@Override
	public boolean hasLoader() {
		return hasLoader(this.store);
	}

	static boolean hasLoader(org.cache2k.Cache<?, ?> store) {
		return CacheInfo.of(store).isLoaderPresent();
	}

	@Override
	public Iterable<?> keys() {
		return this.store.keys();
	}

	@Override
	@SuppressWarnings("unchecked")
	boolean storeContains(Object key) {
		return ((org.cache2k.Cache<Object, ?>) this.store).containsKey(key);
	}

}
