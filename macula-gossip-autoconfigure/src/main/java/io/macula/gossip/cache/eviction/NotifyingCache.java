package io.macula.gossip.cache.eviction;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.cache.store.LocalChanges;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * A view of a cache that reports its changes, and tracks its loads and writes.
 */
public final class NotifyingCache implements Cache {

	private final Cache target;

	private final Consumer<Object> replaced;

	private final Consumer<@Nullable Object> evicted;

	private final boolean hasLoader;

	private final CacheActivity activity;

	/**
	 * Create an instance.
	 * @param target the cache
	 * @param hasLoader whether the cache loads absent entries itself
	 * @param replaced takes each key that has a new value
	 * @param evicted takes each evicted key, or {@code null} if all were
	 * @param activity tracks the loads and writes
	 */
	public NotifyingCache(Cache target, boolean hasLoader, Consumer<Object> replaced,
			Consumer<@Nullable Object> evicted, CacheActivity activity) {
		this.target = target;
		this.replaced = replaced;
		this.evicted = evicted;
		this.hasLoader = hasLoader;
		this.activity = activity;
	}

	@Override
	public String getName() {
		return this.target.getName();
	}

	@Override
	public Object getNativeCache() {
		return this.target.getNativeCache();
	}

	public Cache target() {
		return this.target;
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		return this.hasLoader ? readThrough(key, () -> this.target.get(key)) : this.target.get(key);
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		return this.hasLoader ? readThrough(key, () -> this.target.get(key, type)) : this.target.get(key, type);
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		return this.hasLoader ? readThrough(key, () -> this.target.get(key, loader))
				: this.activity.loading().get(this.target, key, loader);
	}

	private <T> @Nullable T readThrough(Object key, Supplier<@Nullable T> read) {
		return this.activity.loading().readThrough(this.target, key, read);
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		return this.target.retrieve(key);
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		return this.activity.loading().retrieve(this.target, key, loader);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		change(key, () -> this.target.put(key, value));
		this.replaced.accept(key);
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		return changeAndGet(key, () -> Optional.ofNullable(this.target.putIfAbsent(key, value))).orElse(null);
	}

	@Override
	public void evict(Object key) {
		change(key, () -> this.target.evict(key));
		this.evicted.accept(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		boolean result = changeAndGet(key, () -> this.target.evictIfPresent(key));
		this.evicted.accept(key);
		return result;
	}

	@Override
	public void clear() {
		change(null, this.target::clear);
		this.evicted.accept(null);
	}

	@Override
	public boolean invalidate() {
		boolean result = changeAndGet(null, this.target::invalidate);
		this.evicted.accept(null);
		return result;
	}

	private void change(@Nullable Object key, Runnable change) {
		changeAndGet(key, () -> {
			change.run();
			return true;
		});
	}

	private <T> T changeAndGet(@Nullable Object key, Supplier<T> change) {
		return LocalChanges.runSentByCaller(getName(), key, () -> this.activity.write(this.target, change));
	}

}
