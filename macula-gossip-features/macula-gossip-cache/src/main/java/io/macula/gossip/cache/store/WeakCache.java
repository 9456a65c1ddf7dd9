package io.macula.gossip.cache.store;

import java.lang.ref.WeakReference;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCache;

/**
 * Refers to a cache without keeping its entries alive. A {@code Cache} object can be
 * collected before its store, as with a request-scoped manager. It is then created again,
 * so that evictions still reach the store. Immutable.
 */
public final class WeakCache {

	private final String name;

	private final WeakReference<Cache> adapter;

	private final WeakReference<Object> store;

	private final @Nullable BiFunction<String, Object, Cache> newAdapter;

	private final boolean transactionAware;

	public WeakCache(Cache cache) {
		Cache inner = CacheDecorators.withoutTransactions(cache);
		this.name = cache.getName();
		this.adapter = new WeakReference<>(inner);
		this.store = new WeakReference<>(cache.getNativeCache());
		this.newAdapter = (!followsStore(inner) && CacheStore.entriesOf(cache.getNativeCache()) != null)
				? BareStore::new : constructorOf(inner);
		this.transactionAware = inner != cache;
	}

	/**
	 * Return whether a cache stays reachable for as long as its store is.
	 */
	public static boolean followsStore(Cache cache) {
		return constructorOf(CacheDecorators.withoutTransactions(cache)) != null;
	}

	@SuppressWarnings("unchecked")
	private static @Nullable BiFunction<String, Object, Cache> constructorOf(Cache adapter) {
		// By name, because their libraries are optional
		return switch (adapter.getClass().getName()) {
			case "org.springframework.cache.concurrent.ConcurrentMapCache" ->
				(name, store) -> new ConcurrentMapCache(name, (ConcurrentMap<Object, Object>) store, true);
			case "org.springframework.cache.caffeine.CaffeineCache" -> OptionalAdapters::caffeine;
			case "org.springframework.cache.jcache.JCacheCache" -> OptionalAdapters::jcache;
			default -> null;
		};
	}

	public boolean hasOriginal() {
		return !this.adapter.refersTo(null);
	}

	/**
	 * Return whether evictions can still reach the store once the original is collected.
	 */
	public boolean outlivesOriginal() {
		return this.newAdapter != null;
	}

	public @Nullable Cache get() {
		Cache cache = this.adapter.get();
		Object store = this.store.get();
		if (cache == null && store != null && this.newAdapter != null) {
			cache = this.newAdapter.apply(this.name, store);
		}
		return (cache != null && this.transactionAware) ? CacheDecorators.withTransactions(cache) : cache;
	}

	/**
	 * Lets the outer class load without the optional libraries.
	 */
	@SuppressWarnings("unchecked")
	private static final class OptionalAdapters {

		static Cache caffeine(String name, Object store) {
			return new CaffeineCache(name, (com.github.benmanes.caffeine.cache.Cache<Object, Object>) store);
		}

		static Cache jcache(String name, Object store) {
			return new JCacheCache((javax.cache.Cache<Object, Object>) store);
		}

	}

}
