package io.macula.gossip.cache.coverage;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.StoreKey;
import io.macula.gossip.cache.store.WeakCache;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Remembers the caches that annotations have used, or that proxied managers have
 * returned, so that evictions reach those that no manager lists. A resolver can have its
 * own caches, and a manager may show a tenant's caches only to that tenant's threads.
 * Thread-safe.
 */
public final class CacheUsage {

	private static final int MAX_UNMANAGED = 256;

	private final Map<StoreKey, Entry> entries = new ConcurrentHashMap<>();

	private final Set<StoreKey> unmanaged = new HashSet<>();

	/**
	 * The latest caches whose store is reached only through them. It may outlive them, as
	 * when a request's manager creates them.
	 */
	private final Map<StoreKey, Cache> opaque = new LinkedHashMap<>();

	private final Consumer<String> warnings;

	CacheUsage(Consumer<String> warnings) {
		this.warnings = warnings;
	}

	@Nullable Use get(StoreKey key) {
		Entry entry = this.entries.get(key);
		return (entry != null && entry.cache().hasOriginal()) ? entry.use() : null;
	}

	/**
	 * Remember a resolver's cache. Beyond a limit, that lasts only while the application
	 * refers to it.
	 */
	synchronized void addUnmanaged(StoreKey key, Cache cache, Use use) {
		if (this.unmanaged.size() < MAX_UNMANAGED) {
			this.unmanaged.add(key);
		}
		boolean kept = this.unmanaged.contains(key);
		add(key, kept ? cache : CacheDecorators.withoutTransactions(cache), use, kept);
		if (!kept && use.covered()) {
			this.warnings.accept(
					"CacheResolvers have provided more than %d caches that no manager lists. Evictions reach a further one only while the application keeps that Cache object. Get the caches from a CacheManager bean."
						.formatted(MAX_UNMANAGED));
		}
	}

	/**
	 * Remember a cache.
	 * @param keptAlive {@code false} if a manager holds this object, or the one inside
	 * Spring's transaction-aware decorator. It may replace or drop that.
	 */
	void add(StoreKey key, Cache cache, Use use, boolean keptAlive) {
		this.entries.values().removeIf((each) -> each.cache().get() == null);
		WeakCache weak = new WeakCache(cache);
		this.entries.put(key, new Entry(weak, keptAlive ? cache : null, use));
		if (!keptAlive && use.covered() && !weak.outlivesOriginal()) {
			hold(key, cache);
		}
	}

	private synchronized void hold(StoreKey key, Cache cache) {
		this.opaque.remove(key);
		this.opaque.put(key, cache);
		if (this.opaque.size() > MAX_UNMANAGED) {
			this.opaque.remove(this.opaque.keySet().iterator().next());
		}
	}

	void forEach(BiConsumer<Cache, Use> action) {
		for (Entry entry : this.entries.values()) {
			Cache cache = entry.cache().get();
			if (cache != null) {
				action.accept(cache, entry.use());
			}
		}
	}

	/**
	 * What is known of a cache.
	 *
	 * @param manager the bean name of the manager that lists it
	 * @param covered whether it takes part in eviction
	 * @param hasLoader whether it is covered and loads absent entries itself
	 */
	public record Use(@Nullable String manager, boolean covered, boolean hasLoader) {

		static final Use NOT_NAMED = new Use(null, false, false);

	}

	/**
	 * One cache.
	 *
	 * @param cache finds it
	 * @param kept keeps it alive, if nothing else does
	 * @param use what is known of it
	 */
	private record Entry(WeakCache cache, @Nullable Cache kept, Use use) {
	}

}
