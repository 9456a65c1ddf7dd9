package io.macula.gossip.cache.eviction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.broadcast.Statistics;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.CacheStore;
import io.macula.gossip.cache.store.LocalChanges;
import io.macula.gossip.cache.store.StoreKey;
import io.macula.gossip.support.LogText;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Tracks the entries that {@code sync = true} methods or a cache's own loader are
 * loading. A store leaves them out when it lists its keys, and Caffeine also when it is
 * cleared. Thread-safe.
 */
final class LoadingKeys {

	private final Set<Load> loads = ConcurrentHashMap.newKeySet();

	/** The pending evictions, each with one of the reads that may load an old value. */
	private final Map<CompletableFuture<?>, Load> outdated = new ConcurrentHashMap<>();

	/**
	 * Read from a cache that has a loader. Nothing shows whether the loader is called, so
	 * each read counts as a load.
	 */
	<T> @Nullable T readThrough(Cache cache, Object key, Supplier<@Nullable T> read) {
		if (!this.outdated.isEmpty()) {
			awaitOutdated(cache, key);
		}
		Load load = new Load(cache, key);
		begin(load);
		try {
			return read.get();
		}
		finally {
			end(load);
		}
	}

	/**
	 * The store would make this read wait for such a load too, and return its old value.
	 * A loader must not wait, because that load may be waiting for it.
	 */
	private void awaitOutdated(Cache cache, Object key) {
		StoreKey store = new StoreKey(cache);
		this.outdated.forEach((evicted, load) -> {
			if (key.equals(load.key) && store.equals(new StoreKey(load.cache))
					&& this.loads.stream().noneMatch((own) -> own.thread == Thread.currentThread())) {
				evicted.exceptionally((failure) -> null).join();
			}
		});
	}

	/**
	 * Evict the entries that are being read through a loader, each when all its reads
	 * have ended. An eviction after each read would make the next one load again. Later
	 * reads wait for the eviction.
	 * @param key the key, or {@code null} for all
	 * @return the keys of those entries
	 */
	Set<Object> evictAfterReads(Cache cache, @Nullable Object key, Statistics statistics) {
		Map<Object, List<Load>> reads = loadsOf(new StoreKey(cache))
			.filter((load) -> key == null || key.equals(load.key))
			.collect(Collectors.groupingBy((load) -> load.key, HashMap::new, Collectors.toList()));
		// Caffeine holds no entry while it loads one, so a read of a stored one is a hit
		reads.keySet().removeIf((read) -> CacheStore.isInCaffeine(cache.getNativeCache(), read));
		reads.forEach((read, loads) -> {
			CompletableFuture<?> evicted = after(loads, () -> CacheDecorators.withoutTransactions(cache).evict(read),
					statistics);
			this.outdated.put(evicted, loads.get(0));
			evicted.whenComplete((result, failure) -> this.outdated.remove(evicted));
		});
		return reads.keySet();
	}

	/**
	 * Change a cache on the thread of the last of some loads.
	 */
	private static CompletableFuture<?> after(List<Load> loads, Runnable change, Statistics statistics) {
		String cache = loads.get(0).cache.getName();
		return CompletableFuture.allOf(
				loads.stream().map((load) -> Objects.requireNonNull(load.ended)).toArray(CompletableFuture<?>[]::new))
			.thenRun(() -> {
				try {
					LocalChanges.runWithoutSending(change);
				}
				catch (RuntimeException | Error ex) {
					statistics.warn("failed", cache, "Failed to evict from the cache '%s', which may now be stale: %s"
						.formatted(cache, LogText.sanitize(ex.toString())));
				}
			});
	}

	<T> @Nullable T get(Cache cache, Object key, Callable<T> loader) {
		Load load = new Load(cache, key);
		try {
			return cache.get(key, () -> {
				begin(load);
				return loader.call();
			});
		}
		finally {
			end(load);
		}
	}

	<T> CompletableFuture<T> retrieve(Cache cache, Object key, Supplier<CompletableFuture<T>> loader) {
		Load load = new Load(cache, key);
		try {
			CompletableFuture<T> ended = cache.retrieve(key, () -> {
				load.lockFree = CacheStore.isCaffeine(cache.getNativeCache());
				begin(load);
				return loader.get();
			}).whenComplete((value, failure) -> end(load));
			// The caller may cancel its stage, which would skip the action
			return ended.copy();
		}
		catch (RuntimeException | Error ex) {
			end(load);
			throw ex;
		}
	}

	/**
	 * Return the keys that are loading. Read them before the store's keys, because a load
	 * can end in between.
	 */
	List<Object> of(StoreKey store) {
		return loadsOf(store).map((load) -> load.key).distinct().toList();
	}

	/**
	 * Return whether an eviction could have to wait for a load.
	 * @param key the key, or {@code null} for all
	 */
	boolean mayHoldALock(Cache cache, @Nullable Object key) {
		return loadsOf(new StoreKey(cache)).anyMatch((load) -> !load.lockFree && (key == null || key.equals(load.key)));
	}

	/**
	 * Run an action after each load of a matching key that is in progress, on the loading
	 * thread.
	 */
	void afterEach(StoreKey store, Predicate<Object> key, Runnable action, Statistics statistics) {
		loadsOf(store).filter((load) -> key.test(load.key)).forEach((load) -> after(List.of(load), action, statistics));
	}

	private Stream<Load> loadsOf(StoreKey store) {
		return this.loads.stream().filter((load) -> store.equals(new StoreKey(load.cache)));
	}

	private void begin(Load load) {
		if (load.ended == null) {
			load.ended = new CompletableFuture<>();
			this.loads.add(load);
		}
	}

	private void end(Load load) {
		CompletableFuture<Boolean> ended = load.ended;
		if (ended != null) {
			this.loads.remove(load);
			ended.complete(true);
		}
	}

	/**
	 * Equal only to itself, because one key can be loaded again before its previous load
	 * is removed.
	 */
	private static final class Load {

		private final Cache cache;

		private final Object key;

		private final Thread thread = Thread.currentThread();

		/**
		 * Stays {@code null} for a hit.
		 */
		private volatile @Nullable CompletableFuture<Boolean> ended;

		/**
		 * Whether the store keeps a future instead of a lock. Set before the load begins.
		 */
		private boolean lockFree;

		Load(Cache cache, Object key) {
			this.cache = cache;
			this.key = key;
		}

	}

}
