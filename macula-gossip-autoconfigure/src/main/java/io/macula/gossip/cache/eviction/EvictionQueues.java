package io.macula.gossip.cache.eviction;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import io.macula.gossip.broadcast.Statistics;
import io.macula.gossip.cache.key.KeyPattern;
import io.macula.gossip.cache.key.KeySearch;
import io.macula.gossip.cache.key.UnreadableKeyException;
import io.macula.gossip.cache.store.CacheMemory;
import io.macula.gossip.cache.store.CacheStore;
import io.macula.gossip.cache.store.LocalChanges;
import io.macula.gossip.cache.store.StoreKey;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.support.LogText;

import org.springframework.cache.Cache;
import org.springframework.util.Assert;

/**
 * Applies other instances' evictions, with one queue for each cache. An eviction blocks
 * while its entry is being loaded, and must not delay those of other caches. Thread-safe.
 */
public final class EvictionQueues {

	/**
	 * The eviction that clears a cache.
	 */
	static final byte[] ALL = new byte[0];

	private static final int MAX_THREADS = 32;

	/**
	 * Beyond this, a cache's waiting evictions are replaced by one that clears it.
	 */
	private static final int MAX_QUEUE_BYTES = 1024 * 1024;

	private static final int OVERHEAD_BYTES = 24;

	private final OwnedThreads threads = new OwnedThreads();

	private final ThreadPoolExecutor executor = this.threads.elastic("gossip-cache-eviction-", MAX_THREADS);

	/**
	 * The queues of the caches on which a thread is working.
	 */
	private final Map<StoreKey, Backlog> backlogs = new HashMap<>();

	private final Statistics statistics;

	private final CacheActivity activity;

	private final LoadingKeys loading;

	public EvictionQueues(Statistics statistics, CacheActivity activity) {
		this.activity = activity;
		this.loading = activity.loading();
		this.statistics = statistics;
	}

	/**
	 * Evict an entry soon.
	 * @param cache the cache
	 * @param key an encoded {@link KeyPattern}, or {@link #ALL}
	 */
	public void add(Cache cache, byte[] key) {
		StoreKey store = new StoreKey(cache);
		boolean idle;
		boolean fits;
		synchronized (this) {
			idle = !this.backlogs.containsKey(store);
			fits = this.backlogs.computeIfAbsent(store, (absent) -> new Backlog()).add(key);
		}
		if (!fits) {
			this.statistics.warn("backlog", cache.getName(),
					"Clearing the cache '%s', because evictions arrive faster than they can be applied."
						.formatted(cache.getName()));
		}
		if (idle) {
			Runnable task = () -> LocalChanges.runWithoutSending(() -> drain(cache, store));
			try {
				this.executor.execute(task);
			}
			catch (RejectedExecutionException | Error ex) {
				task.run();
			}
		}
	}

	private void drain(Cache cache, StoreKey store) {
		for (List<byte[]> keys = next(store); !keys.isEmpty(); keys = next(store)) {
			try {
				CacheMemory memory = CacheStore.memoryOf(cache);
				if (memory.hasWriter()) {
					this.activity.clearWriteThrough(memory, this.statistics);
				}
				else if (keys.get(0).length == 0 || !evict(cache, store, keys)) {
					List<Object> loading = this.loading.of(store);
					memory.clear();
					loading.forEach((key) -> drop(cache, store, key));
				}
			}
			catch (RuntimeException | Error ex) {
				this.statistics.warn("failed", cache.getName(),
						"Failed to clear the cache '%s', which may now be stale: %s".formatted(cache.getName(),
								LogText.sanitize(ex.toString())));
			}
		}
	}

	/**
	 * Take a cache's whole backlog. Only its first eviction can be {@link #ALL}.
	 */
	private synchronized List<byte[]> next(StoreKey store) {
		List<byte[]> keys = Objects.requireNonNull(this.backlogs.get(store)).takeAll();
		if (keys.isEmpty()) {
			this.backlogs.remove(store);
		}
		notifyAll();
		return keys;
	}

	/**
	 * Evict entries, with at most one scan.
	 * @return {@code false} if a key cannot be found in this kind of cache
	 */
	private boolean evict(Cache cache, StoreKey store, List<byte[]> keys) {
		try {
			KeySearch search = new KeySearch();
			for (byte[] key : keys) {
				KeyPattern pattern = KeyPattern.decode(key);
				if (pattern.isComplete()) {
					drop(cache, store, Objects.requireNonNull(pattern.toKey(), "a key is null"));
				}
				else {
					search.add(pattern);
				}
			}
			if (!search.isEmpty()) {
				scan(cache, store, search);
				search.unrecognized()
					.stream()
					.filter(UnreadableKeyException::mayExplain)
					.forEach((type) -> this.statistics
						.limitation(new UnreadableKeyException(type).warningFor(cache.getName())));
			}
			return true;
		}
		catch (UnreadableKeyException ex) {
			this.statistics.limitation(ex.warningFor(cache.getName()));
			return false;
		}
		catch (RuntimeException ex) {
			this.statistics.warn("unreadable key", cache.getName(),
					"Evictions from other instances clear the whole cache '%s', because %s. Use strings, numbers, UUIDs or dates as keys."
						.formatted(cache.getName(), LogText.sanitize(LogText.messageOf(ex))));
			return false;
		}
	}

	/**
	 * A JCache need not wait for an entry that is loading, and older versions of
	 * Caffeine's do not.
	 */
	private void drop(Cache cache, StoreKey store, Object key) {
		if (CacheStore.isJCache(cache.getNativeCache())) {
			this.loading.afterEach(store, key::equals, () -> cache.evictIfPresent(key), this.statistics);
		}
		cache.evictIfPresent(key);
	}

	private void scan(Cache cache, StoreKey store, KeySearch search) {
		List<Object> loading = this.loading.of(store);
		Iterable<?> stored = CacheStore.memoryOf(cache).keys();
		Assert.isTrue(stored != null, "the cache cannot be searched for a key");
		Stream.concat(StreamSupport.stream(stored.spliterator(), false), loading.stream())
			.filter(search::matches)
			.toList()
			.forEach((key) -> drop(cache, store, key));
	}

	public synchronized void awaitIdle(long deadline) throws InterruptedException {
		while (!this.backlogs.isEmpty() && deadline - System.nanoTime() > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
	}

	/**
	 * Wait until the evictions so far have been applied. A cache that misses the deadline
	 * is not waited for again until it makes progress.
	 * @return whether all have been applied
	 */
	synchronized boolean awaitApplied(long deadline) throws InterruptedException {
		Map<Backlog, Long> wanted = new HashMap<>();
		this.backlogs.values().forEach((backlog) -> wanted.put(backlog, backlog.added));
		while (true) {
			wanted.entrySet().removeIf((entry) -> entry.getKey().applied >= entry.getValue());
			if (deadline - System.nanoTime() <= 0) {
				wanted.keySet().forEach((backlog) -> backlog.overdue = true);
			}
			if (wanted.keySet().stream().allMatch((backlog) -> backlog.overdue)) {
				return wanted.isEmpty();
			}
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
	}

	public void close() {
		this.threads.shutDown(this.executor);
	}

	private static final class Backlog {

		private final Deque<byte[]> keys = new ArrayDeque<>();

		private int bytes;

		private long added;

		private long taken;

		private long applied;

		private boolean overdue;

		/**
		 * Queue an eviction.
		 * @return {@code false} if the queue overflowed
		 */
		boolean add(byte[] key) {
			boolean fits = this.bytes + key.length <= MAX_QUEUE_BYTES;
			if (key.length == 0 || !fits) {
				this.keys.clear();
				this.bytes = 0;
			}
			byte[] queued = fits ? key : ALL;
			this.keys.add(queued);
			this.added++;
			this.bytes += OVERHEAD_BYTES + queued.length;
			return fits;
		}

		/**
		 * Take the waiting evictions, because those taken before have been applied.
		 */
		List<byte[]> takeAll() {
			this.applied = this.taken;
			this.taken = this.added;
			this.overdue = false;
			List<byte[]> all = List.copyOf(this.keys);
			this.keys.clear();
			this.bytes = 0;
			return all;
		}

	}

}
