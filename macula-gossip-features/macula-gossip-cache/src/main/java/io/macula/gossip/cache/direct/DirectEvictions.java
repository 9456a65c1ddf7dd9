package io.macula.gossip.cache.direct;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.Replacement;
import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.cache.marks.GuardedStore;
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

	private final Supplier<ChangeLog> log;

	/** By the identity of each store, because a wrapper can be collected before it. */
	private final Map<Object, Misses> misses = Collections.synchronizedMap(new WeakHashMap<>());

	private final List<Consumer<BroadcastCaches>> held = new ArrayList<>();

	private volatile @Nullable BroadcastCaches caches;

	DirectEvictions(Supplier<ChangeLog> log) {
		this.log = log;
	}

	/**
	 * Return a view of a cache whose changes are sent.
	 */
	Cache viewOf(Cache cache) {
		GuardedStore store = this.log.get().guard(cache);
		return new DirectCache(store, this.misses.computeIfAbsent(store.identity(), (absent) -> new Misses()), this);
	}

	/**
	 * Return whether a store can reload a value that is being put. If not, it may hold
	 * counters or one-time codes, which no eviction may remove.
	 */
	boolean canReload(GuardedStore store) {
		BroadcastCaches caches = this.caches;
		return caches != null && (store.readByAnnotation().get() || caches.local().canReload(store.cache().getName()));
	}

	boolean isStarting() {
		BroadcastCaches caches = this.caches;
		return caches == null || caches.isStarting();
	}

	void put(String cache, Object key, @Nullable Object value, @Nullable String digest, List<Replacement> puts) {
		whenOpen((caches) -> caches.sender().put(cache, key, value, digest, puts));
	}

	/**
	 * A manager has dropped a whole cache.
	 */
	void dropped(Cache cache) {
		GuardedStore store = this.log.get().guard(cache);
		store.mark(null);
		evicted(store, null);
	}

	void evicted(GuardedStore store, @Nullable Object key) {
		String name = store.cache().getName();
		if (!LocalChanges.isSendingSuppressed(name, key)) {
			whenOpen((caches) -> caches.sender().evicted(name, key, List.of(store), null));
		}
	}

	/**
	 * A manager has returned a cache, which other instances' evictions must now reach.
	 * @param keepAlive whether the manager holds only its store, and not this object
	 */
	void used(String manager, String requested, Cache cache, boolean keepAlive) {
		whenOpen((caches) -> caches.local().providedBy(manager, requested, cache, keepAlive));
	}

	void createListedCaches() {
		whenOpen((caches) -> caches.local().createListed());
	}

	/**
	 * Report a manager or a cache that cannot be wrapped.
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
