package io.macula.gossip.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The view of a cache that {@code @CachePut}, {@code @CacheEvict} and
 * {@code @Cacheable(sync = true)} operate on.
 */
final class NotifyingCache implements Cache {

	private final Cache target;

	private final Consumer<Object> replaced;

	private final Consumer<@Nullable Object> evicted;

	private final LoadingKeys loading;

	/**
	 * Create an instance.
	 * @param target the cache
	 * @param replaced takes each key that has a new value
	 * @param evicted takes each evicted key, or {@code null} if all were
	 * @param loading tracks the entries that are being loaded
	 */
	NotifyingCache(Cache target, Consumer<Object> replaced, Consumer<@Nullable Object> evicted, LoadingKeys loading) {
		this.target = target;
		this.replaced = replaced;
		this.evicted = evicted;
		this.loading = loading;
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
		return this.loading.get(this.target, key, loader);
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		return this.loading.retrieve(this.target, key, loader);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		this.target.put(key, value);
		this.replaced.accept(key);
	}

	@Override
	public void evict(Object key) {
		this.target.evict(key);
		this.evicted.accept(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		boolean result = this.target.evictIfPresent(key);
		this.evicted.accept(key);
		return result;
	}

	@Override
	public void clear() {
		this.target.clear();
		this.evicted.accept(null);
	}

	@Override
	public boolean invalidate() {
		boolean result = this.target.invalidate();
		this.evicted.accept(null);
		return result;
	}

}
