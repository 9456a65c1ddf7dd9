package io.macula.gossip.cache.store;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.github.benmanes.caffeine.cache.LoadingCache;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;
import org.springframework.cache.support.NullValue;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * The entries that a cache holds in this JVM. No method calls the cache's writer or
 * loader, and only {@link #peek} may renew an entry or count a hit. This class suits a
 * store whose Spring adapter does none of that; the subclasses are for the others.
 */
public class CacheMemory {

	private static final Duration NO_EXPIRY = Duration.ofDays(365);

	private static final Duration UNKNOWN_EXPIRY = Duration.ofSeconds(5);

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
		Object store = this.cache.getNativeCache();
		return CacheStore.isCaffeine(store) && store instanceof LoadingCache;
	}

	/**
	 * Return the keys, or {@code null} if the store cannot list them.
	 */
	public @Nullable Iterable<?> keys() {
		Object store = this.cache.getNativeCache();
		Map<?, ?> entries = (store instanceof NoOpCache) ? Map.of() : CacheStore.entriesOf(store);
		return (entries != null) ? entries.keySet() : null;
	}

	/**
	 * Return whether the store is known to hold an entry. The application's own class may
	 * translate the key.
	 */
	public final boolean contains(Object key) {
		return hasStandardAdapter() && storeContains(key);
	}

	/**
	 * Return an entry, or {@code null} if reading it might call a loader or the
	 * application's own class. A store other than Caffeine counts this as a read.
	 */
	@SuppressWarnings("unchecked")
	public final Cache.@Nullable ValueWrapper peek(Object key) {
		Object store = this.cache.getNativeCache();
		if (!CacheStore.isCaffeine(store) || !hasStandardAdapter()) {
			return (hasStandardAdapter() && !hasLoader()) ? this.cache.get(key) : null;
		}
		Object value = ((com.github.benmanes.caffeine.cache.Cache<Object, Object>) store).policy()
			.getIfPresentQuietly(key);
		return (value != null) ? new SimpleValueWrapper((value != NullValue.INSTANCE) ? value : null) : null;
	}

	/**
	 * Return how long an entry may be used. That is short for a store that does not say.
	 */
	public final Duration timeToLive() {
		Object store = this.cache.getNativeCache();
		if (!CacheStore.isCaffeine(store)) {
			return (store instanceof ConcurrentHashMap) ? NO_EXPIRY : UNKNOWN_EXPIRY;
		}
		var policy = ((com.github.benmanes.caffeine.cache.Cache<?, ?>) store).policy();
		if (policy.expireAfterWrite().isPresent()) {
			return Collections.min(List.of(policy.expireAfterWrite().get().getExpiresAfter(), NO_EXPIRY));
		}
		return policy.expireVariably().isPresent() ? UNKNOWN_EXPIRY : NO_EXPIRY;
	}

	private boolean hasStandardAdapter() {
		return WeakCache.followsStore(this.cache) || this.cache.getClass().getName().startsWith("org.cache2k.");
	}

	boolean storeContains(Object key) {
		return keys() instanceof Set<?> keys && keys.contains(key);
	}

	/**
	 * Return whether the application has destroyed the store.
	 */
	public boolean isClosed() {
		return false;
	}

	/**
	 * Remove an entry of a store that has no writer.
	 */
	public void remove(Object key) {
		if (CacheStore.isCaffeine(this.cache.getNativeCache())) {
			// Unlike this, evictIfPresent waits for an asynchronous load
			this.cache.evict(key);
		}
		else {
			this.cache.evictIfPresent(key);
		}
	}

	/**
	 * Return whether the store counts no entries. That can be wrong during an insertion.
	 * The application's own class may hold further entries.
	 */
	public final boolean countsNoEntries() {
		if (!WeakCache.followsStore(this.cache)) {
			return false;
		}
		Object store = this.cache.getNativeCache();
		if (CacheStore.isCaffeine(store)) {
			return ((com.github.benmanes.caffeine.cache.Cache<?, ?>) store).estimatedSize() == 0;
		}
		return store instanceof ConcurrentHashMap<?, ?> map && map.isEmpty();
	}

	public void clear() {
		this.cache.invalidate();
	}

	public final Cache cache() {
		return this.cache;
	}

}
