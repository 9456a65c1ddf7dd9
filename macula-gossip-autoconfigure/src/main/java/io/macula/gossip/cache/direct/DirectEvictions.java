package io.macula.gossip.cache.direct;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.CacheActivity;
import io.macula.gossip.cache.eviction.NotifyingCache;
import io.macula.gossip.cache.store.CacheStore;
import io.macula.gossip.cache.store.CacheWrapper;
import io.macula.gossip.cache.store.LocalChanges;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Passes the evictions that application code makes on a {@link CacheWrapper}, rather than
 * with an annotation, to {@link BroadcastCaches}. That bean needs every cache manager, so
 * it does not exist yet during start-up. Until {@link #open} is called, the evictions
 * wait in a list. Thread-safe.
 */
final class DirectEvictions {

	private final Supplier<CacheActivity> activity;

	private final List<Consumer<BroadcastCaches>> held = new ArrayList<>();

	private @Nullable BroadcastCaches caches;

	DirectEvictions(Supplier<CacheActivity> activity) {
		this.activity = activity;
	}

	/**
	 * Return a view of a cache whose evictions are sent.
	 */
	Cache viewOf(Cache cache) {
		return new NotifyingCache(cache, CacheStore.memoryOf(cache).hasLoader(), (key) -> {
			// Other code also calls put after a cache miss, when nothing has changed
			if (JCachePuts.isInProgress() && !LocalChanges.isSendingSuppressed(cache.getName(), key)) {
				whenOpen((caches) -> caches.replaced(cache, key));
			}
		}, (key) -> evicted(cache, key), this.activity.get());
	}

	void evicted(Cache cache, @Nullable Object key) {
		if (!LocalChanges.isSendingSuppressed(cache.getName(), key)) {
			whenOpen((caches) -> caches.evicted(cache, key));
		}
	}

	/**
	 * A manager has returned a cache, which other instances' evictions must now reach.
	 * @param keepAlive whether the manager holds only its store, and not this object
	 */
	void used(String manager, String requested, Cache cache, boolean keepAlive) {
		whenOpen((caches) -> {
			caches.local().returnedFor(requested, cache);
			caches.local().providedBy(manager, cache, keepAlive);
		});
	}

	void createListedCaches() {
		whenOpen((caches) -> caches.local().createListed());
	}

	/**
	 * Report a manager or a cache that stays as it is.
	 */
	void notWrapped(String subject, @Nullable String reason) {
		whenOpen((caches) -> caches.limitation(
				"Direct evictions from %s may not reach other instances, because it cannot be wrapped: %s. Evict with ClusterCaches or @CacheEvict."
					.formatted(subject, reason)));
	}

	void open(BroadcastCaches caches) {
		synchronized (this.held) {
			this.caches = caches;
		}
		this.held.forEach((action) -> action.accept(caches));
		this.held.clear();
	}

	private void whenOpen(Consumer<BroadcastCaches> action) {
		BroadcastCaches caches;
		synchronized (this.held) {
			caches = this.caches;
			if (caches == null) {
				this.held.add(action);
				return;
			}
		}
		action.accept(caches);
	}

}
