package io.macula.gossip.cache;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The entries that a cache holds in this JVM. No method calls the cache's writer or
 * loader, renews an entry or counts a hit. This class suits a store whose Spring adapter
 * does none of that; the subclasses are for the others.
 */
class CacheMemory {

	private final Cache cache;

	CacheMemory(Cache cache) {
		this.cache = cache;
	}

	/**
	 * Return whether removing an entry would call a writer, or may do so.
	 */
	boolean hasWriter() {
		return false;
	}

	/**
	 * Return whether reading an absent entry would call a loader, or may do so.
	 */
	boolean hasLoader() {
		return CacheStore.isLoadingCaffeine(this.cache.getNativeCache());
	}

	/**
	 * Return the keys, or {@code null} if the store cannot list them.
	 */
	@Nullable Iterable<?> keys() {
		return CacheStore.keysOf(this.cache.getNativeCache());
	}

	/**
	 * Return whether the application has destroyed the store.
	 */
	boolean isClosed() {
		return false;
	}

	void clear() {
		this.cache.invalidate();
	}

	final Cache cache() {
		return this.cache;
	}

}
