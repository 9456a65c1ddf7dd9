package io.macula.gossip.cache.direct;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.AsyncCache;
import io.macula.gossip.cache.store.CacheWrapper;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;

/**
 * The {@link CacheWrapper} of a {@link CaffeineCache}, whose final methods rule out a
 * proxy.
 */
final class CaffeineCacheWrapper extends CaffeineCache implements CacheWrapper {

	private final Cache target;

	private final Cache view;

	private CaffeineCacheWrapper(CaffeineCache target, Cache view) {
		super(target.getName(), target.getNativeCache(), target.isAllowNullValues());
		this.target = target;
		this.view = view;
	}

	private CaffeineCacheWrapper(CaffeineCache target, AsyncCache<Object, Object> store, Cache view) {
		super(target.getName(), store, target.isAllowNullValues());
		this.target = target;
		this.view = view;
	}

	static Cache of(Cache cache, Cache view) {
		CaffeineCache target = (CaffeineCache) cache;
		try {
			return new CaffeineCacheWrapper(target, target.getAsyncCache(), view);
		}
		catch (IllegalStateException ex) {
			// Nothing else shows that a cache is not asynchronous
			return new CaffeineCacheWrapper(target, view);
		}
	}

	@Override
	public Cache unwrappedCache() {
		return this.target;
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		return this.view.get(key);
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		return this.view.get(key, type);
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		return this.view.get(key, loader);
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		return this.view.retrieve(key);
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		return this.view.retrieve(key, loader);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		this.view.put(key, value);
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		return this.view.putIfAbsent(key, value);
	}

	@Override
	public void evict(Object key) {
		this.view.evict(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return this.view.evictIfPresent(key);
	}

	@Override
	public void clear() {
		this.view.clear();
	}

	@Override
	public boolean invalidate() {
		return this.view.invalidate();
	}

}
