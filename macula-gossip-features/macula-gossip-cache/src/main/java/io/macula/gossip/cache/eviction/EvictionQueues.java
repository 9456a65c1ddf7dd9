package io.macula.gossip.cache.eviction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.cache.key.KeyPattern;
import io.macula.gossip.cache.key.KeySearch;
import io.macula.gossip.cache.key.Mark;
import io.macula.gossip.cache.key.UnreadableKeyException;
import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.cache.marks.GuardedStore;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.util.Assert;

/**
 * Marks the evictions of other instances at once, and removes their entries in the
 * background. Each store has its own queue, because a removal can block behind a load.
 * Thread-safe.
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

	/**
	 * A longer key counts as several marks towards the change log's limit.
	 */
	private static final int BYTES_OF_A_MARK = 256;

	/**
	 * How long an event waits for a store that Spring is loading into. Its marks protect
	 * the reads through Spring, so only a native read needs the removal.
	 */
	private static final long SHORT_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final OwnedThreads threads = new OwnedThreads();

	private final ThreadPoolExecutor executor = this.threads.elastic("gossip-cache-eviction-", MAX_THREADS);

	/**
	 * The queues of the stores on which a thread is working.
	 */
	private final Map<Object, Backlog> backlogs = new HashMap<>();

	private final Statistics statistics;

	private final ChangeLog log;

	public EvictionQueues(Statistics statistics, ChangeLog log) {
		this.statistics = statistics;
		this.log = log;
	}

	/**
	 * Mark an entry as evicted in some caches, and queue its removal.
	 * @param key an encoded {@link KeyPattern}, or {@link #ALL}
	 * @param digest that of a value which may stay
	 */
	public void add(List<Cache> caches, byte[] key, @Nullable String digest) {
		KeyPattern pattern = decode(key, caches);
		List<GuardedStore> stores = caches.stream().map(this.log::guard).toList();
		List<Backlog> idle = new ArrayList<>(1);
		List<Cache> overflowed = new ArrayList<>(0);
		synchronized (this) {
			Eviction eviction = new Eviction(pattern,
					this.log.queued(stores, pattern, digest, 1 + key.length / BYTES_OF_A_MARK));
			for (GuardedStore store : stores) {
				Backlog backlog = this.backlogs.get(store.identity());
				if (backlog == null) {
					backlog = new Backlog(store);
					this.backlogs.put(store.identity(), backlog);
					idle.add(backlog);
				}
				if (!backlog.add(eviction, key.length)) {
					overflowed.add(store.cache());
				}
			}
		}
		overflowed.forEach((cache) -> this.statistics.warn("backlog", cache.getName(),
				"Clearing the cache '%s', because evictions arrive faster than they can be applied."
					.formatted(cache.getName())));
		idle.forEach(this::start);
	}

	private @Nullable KeyPattern decode(byte[] key, List<Cache> caches) {
		try {
			KeyPattern pattern = (key.length > 0) ? KeyPattern.decode(key) : null;
			Assert.isTrue(pattern == null || !pattern.kind().equals("null"), "a key is null");
			return pattern;
		}
		catch (IllegalArgumentException ex) {
			caches.forEach((cache) -> warnOfClearing(cache, ex));
			return null;
		}
	}

	private void start(Backlog backlog) {
		try {
			this.executor.execute(() -> drain(backlog));
		}
		catch (RejectedExecutionException | Error ex) {
			drain(backlog);
		}
	}

	private void drain(Backlog backlog) {
		GuardedStore store = backlog.store;
		for (List<Eviction> evictions = next(backlog); !evictions.isEmpty(); evictions = next(backlog)) {
			try {
				if (store.memory().hasWriter() || evictions.get(0).key() == null || !remove(store, evictions)) {
					store.clear();
				}
			}
			catch (RuntimeException | Error ex) {
				this.statistics.warn("failed", store.cache().getName(),
						"Failed to clear the cache '%s', which may now be stale: %s".formatted(store.cache().getName(),
								LogText.sanitize(ex.toString())));
			}
			store.removedUpTo(evictions.get(evictions.size() - 1).position());
		}
	}

	/**
	 * Take a store's whole backlog. Only its first eviction can be a clear.
	 */
	private synchronized List<Eviction> next(Backlog backlog) {
		List<Eviction> evictions = backlog.takeAll();
		if (evictions.isEmpty()) {
			this.backlogs.remove(backlog.store.identity());
		}
		notifyAll();
		return evictions;
	}

	/**
	 * Remove entries, with at most one scan.
	 * @return {@code false} if a key cannot be found in this kind of cache
	 */
	private boolean remove(GuardedStore store, List<Eviction> evictions) {
		try {
			KeySearch search = new KeySearch();
			for (Eviction eviction : evictions) {
				KeyPattern key = Objects.requireNonNull(eviction.key());
				if (key.isComplete()) {
					store.removeQueued(Objects.requireNonNull(key.toKey()), eviction.position());
				}
				else {
					search.add(key, eviction.position(), null);
				}
			}
			if (!search.isEmpty()) {
				scan(store, search);
			}
			return true;
		}
		catch (UnreadableKeyException ex) {
			this.statistics.limitation(ex.warningFor(store.cache().getName()));
			return false;
		}
		catch (RuntimeException ex) {
			warnOfClearing(store.cache(), ex);
			return false;
		}
	}

	private void scan(GuardedStore store, KeySearch search) {
		Stream<Object> stored = store.keys();
		Assert.isTrue(stored != null, "the cache cannot be searched for a key");
		stored.filter((key) -> search.find(key) != Mark.NONE)
			.toList()
			.forEach((key) -> store.removeQueued(key, search.find(key).position()));
		search.unrecognized()
			.stream()
			.filter(UnreadableKeyException::mayExplain)
			.forEach((type) -> this.statistics
				.limitation(new UnreadableKeyException(type).warningFor(store.cache().getName())));
	}

	private void warnOfClearing(Cache cache, RuntimeException cause) {
		this.statistics.warn("unreadable key", cache.getName(),
				"Evictions from other instances clear the whole cache '%s', because %s. Use strings, numbers, UUIDs or dates as keys."
					.formatted(cache.getName(), LogText.sanitize(LogText.messageOf(cause))));
	}

	public synchronized void awaitIdle(long deadline) throws InterruptedException {
		while (!this.backlogs.isEmpty() && deadline - System.nanoTime() > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
	}

	/**
	 * Wait until the entries of the evictions so far have been removed. A store that
	 * misses the deadline is not waited for again until it makes progress.
	 * @param since when the wait counts as begun, as a {@link System#nanoTime()}
	 * @param marksSuffice whether to wait only briefly for a store that Spring is loading
	 * into
	 * @return whether no store has missed the deadline
	 */
	synchronized boolean awaitRemoved(long since, long deadline, boolean marksSuffice) throws InterruptedException {
		Map<Backlog, Long> wanted = new HashMap<>();
		this.backlogs.values().forEach((backlog) -> wanted.put(backlog, backlog.added));
		while (true) {
			long now = System.nanoTime();
			wanted.entrySet().removeIf((entry) -> entry.getKey().removed >= entry.getValue());
			if (marksSuffice && now - since >= SHORT_WAIT_NANOS) {
				wanted.keySet().removeIf((backlog) -> backlog.store.isFilling());
			}
			if (deadline - now <= 0) {
				wanted.keySet().forEach((backlog) -> backlog.overdue = true);
			}
			if (wanted.keySet().stream().allMatch((backlog) -> backlog.overdue)) {
				return wanted.isEmpty();
			}
			TimeUnit.NANOSECONDS.timedWait(this, Math.min(SHORT_WAIT_NANOS, deadline - now));
		}
	}

	ChangeLog log() {
		return this.log;
	}

	public void close() {
		this.threads.shutDown(this.executor);
	}

	/**
	 * A marked eviction.
	 *
	 * @param key the key, or {@code null} for all
	 * @param position its position in the change log
	 */
	private record Eviction(@Nullable KeyPattern key, long position) {
	}

	/**
	 * The queued removals of one store. {@code added}, {@code taken} and {@code removed}
	 * are positions in the change log.
	 */
	private static final class Backlog {

		private final GuardedStore store;

		private final List<Eviction> evictions = new ArrayList<>();

		private int bytes;

		private long added;

		private long taken;

		private long removed;

		private boolean overdue;

		Backlog(GuardedStore store) {
			this.store = store;
		}

		/**
		 * Queue an eviction.
		 * @return {@code false} if the queue overflowed
		 */
		boolean add(Eviction eviction, int length) {
			boolean fits = this.bytes + length <= MAX_QUEUE_BYTES;
			if (eviction.key() == null || !fits) {
				this.evictions.clear();
				this.bytes = 0;
			}
			this.evictions.add(fits ? eviction : new Eviction(null, eviction.position()));
			this.added = eviction.position();
			this.bytes += OVERHEAD_BYTES + (fits ? length : 0);
			return fits;
		}

		/**
		 * Take the waiting evictions. Those of the previous call count as removed.
		 */
		List<Eviction> takeAll() {
			this.removed = this.taken;
			this.taken = this.added;
			this.overdue = false;
			List<Eviction> all = List.copyOf(this.evictions);
			this.evictions.clear();
			this.bytes = 0;
			return all;
		}

	}

}
