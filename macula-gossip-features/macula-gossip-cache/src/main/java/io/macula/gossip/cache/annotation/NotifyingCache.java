package io.macula.gossip.cache.annotation;

import java.util.List;
import java.util.concurrent.Callable;

import io.macula.gossip.cache.eviction.CoveredCache;
import io.macula.gossip.cache.eviction.EvictionSender;
import io.macula.gossip.cache.eviction.ReactiveEvictions;
import io.macula.gossip.cache.eviction.Replacement;
import io.macula.gossip.cache.marks.GuardedStore;
import io.macula.gossip.cache.marks.ValueOrigin;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The view that Spring gets for one call of a {@code @CacheEvict} or {@code @CachePut}
 * method. It makes each change locally, and sends it to the other instances as an
 * eviction.
 */
final class NotifyingCache implements Cache {

	private final GuardedStore store;

	private final Cache target;

	private final EvictionSender sender;

	private final ValueOrigin origin;

	private final @Nullable ReactiveEvictions reactive;

	/**
	 * Create a view for one call.
	 * @param origin when the call began
	 * @param reactive holds the evictions of a reactive method
	 */
	NotifyingCache(CoveredCache cache, EvictionSender sender, ValueOrigin origin,
			@Nullable ReactiveEvictions reactive) {
		this.store = cache.store();
		this.target = cache.newView(origin);
		this.sender = sender;
		this.origin = origin;
		this.reactive = reactive;
	}

	@Override
	public String getName() {
		return this.target.getName();
	}

	@Override
	public Object getNativeCache() {
		return this.target.getNativeCache();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		return this.target.get(key);
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		return this.target.get(key, type);
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		return this.target.get(key, loader);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		Replacement put = Replacement.begin(this.store, key, this.origin, this.reactive != null);
		this.target.put(key, value);
		this.sender.replaced(getName(), key, List.of(put), this.reactive);
	}

	@Override
	public void evict(Object key) {
		this.target.evict(key);
		evicted(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		boolean result = this.target.evictIfPresent(key);
		evicted(key);
		return result;
	}

	@Override
	public void clear() {
		this.target.clear();
		evicted(null);
	}

	@Override
	public boolean invalidate() {
		boolean result = this.target.invalidate();
		evicted(null);
		return result;
	}

	private void evicted(@Nullable Object key) {
		this.sender.evicted(getName(), key, List.of(this.store), this.reactive);
	}

	/**
	 * Evict an entry that the call will change, before an event that it publishes.
	 * @param key the key, or {@code null} for all
	 */
	void evictEarly(@Nullable Object key) {
		this.sender.evictEarly(this.store, key);
	}

}
