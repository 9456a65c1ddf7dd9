package io.macula.gossip.cache.eviction;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.macula.gossip.broadcast.Statistics;
import io.macula.gossip.broadcast.Transactions;
import io.macula.gossip.cache.store.CacheMemory;
import io.macula.gossip.cache.store.CacheStore;
import io.macula.gossip.cache.store.LocalChanges;
import io.macula.gossip.cache.store.StoreKey;

import org.springframework.cache.Cache;

/**
 * Knows the loads and writes that are in progress. Clearing a cache takes no key locks,
 * so one of them can leave an old value behind. A cache with a writer is then cleared
 * again. Thread-safe.
 */
public final class CacheActivity {

	private final LoadingKeys loading = new LoadingKeys();

	/**
	 * By cache name, only for caches with a writer.
	 */
	private final Map<String, Clears> clears = new ConcurrentHashMap<>();

	LoadingKeys loading() {
		return this.loading;
	}

	/**
	 * Change a cache. With a writer, the change lasts until its transaction ends, because
	 * other threads load the old row until then.
	 */
	<T> T write(Cache cache, Supplier<T> change) {
		CacheMemory memory = CacheStore.memoryOf(cache);
		if (!memory.hasWriter()) {
			return change.get();
		}
		Clears clears = clearsOf(cache);
		long finished = clears.finished().get();
		try {
			return change.get();
		}
		finally {
			Transactions.afterCompletion(() -> {
				if (clears.started().get() != finished) {
					clear(memory);
				}
			});
		}
	}

	/**
	 * Clear the memory of a cache that has a writer, now and after each load or write
	 * that is in progress.
	 */
	void clearWriteThrough(CacheMemory memory, Statistics statistics) {
		this.loading.afterEach(new StoreKey(memory.cache()), (key) -> true, () -> clear(memory), statistics);
		clear(memory);
	}

	/**
	 * A repeat does not wait for further loads. They read the new row, and overlapping
	 * ones would keep the cache empty.
	 */
	private void clear(CacheMemory memory) {
		Clears clears = clearsOf(memory.cache());
		clears.started().incrementAndGet();
		try {
			LocalChanges.runWithoutSending(memory::clear);
		}
		finally {
			clears.finished().incrementAndGet();
		}
	}

	private Clears clearsOf(Cache cache) {
		return this.clears.computeIfAbsent(cache.getName(), (name) -> new Clears(new AtomicLong(), new AtomicLong()));
	}

	private record Clears(AtomicLong started, AtomicLong finished) {
	}

}
