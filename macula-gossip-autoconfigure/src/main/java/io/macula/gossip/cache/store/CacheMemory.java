package io.macula.gossip.cache.store;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The entries that a cache holds in this JVM. No method calls the cache's writer or
 * loader, renews an entry or counts a hit. This class suits a store whose Spring adapter
 * does none of that; the subclasses are for the others.
 */
public class CacheMemory {

	private final Cache cache;

	CacheMemory(Cache cache) {
		this.cache = cache;
	}

	/**
	 * Return whether removing an entry would call a writer, or may do so.
	 */
	public boolean hasWriter() {
		return false;
	}

	/**
	 * Return whether reading an absent entry would call a loader, or may do so.
	 */
	public boolean hasLoader() {
		return CacheStore.isLoadingCaffeine(this.cache.getNativeCache());
	}

	/**
	 * Return the keys, or {@code null} if the store cannot list them.
	 */
	public @Nullable Iterable<?> keys() {
		return CacheStore.keysOf(this.cache.getNativeCache());
	}

	/**
	 * Return whether the application has destroyed the store.
	 */
	public boolean isClosed() {
		return false;
	}

	public void clear() {
		this.cache.invalidate();
	}

	public final Cache cache() {
		return this.cache;
	}

}
