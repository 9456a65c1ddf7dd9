package io.macula.gossip.cache.marks;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.cache.key.KeyPattern;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.StoreKey;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Numbers the changes of all caches of this instance, whether local or received. Whoever
 * has read a position sees the {@link Marks} of all changes up to it. Thread-safe.
 */
public final class ChangeLog {

	/** Between one and two times this many marks are kept, for all stores together. */
	private static final int GENERATION = 16_384;

	private final Map<Object, StoreState> stores = new ConcurrentHashMap<>();

	private final PauseLease lease = new PauseLease();

	private final TransactionStarts transactions = new TransactionStarts(this::position);

	private volatile Statistics statistics = new Statistics();

	private volatile long position;

	/** A store that was not known then may have missed this change. */
	private long lastReceived;

	private int generationSize;

	private int sizeAfterPurge;

	/**
	 * Guard the reads and changes of a cache.
	 */
	public GuardedStore guard(Cache cache) {
		StoreKey store = new StoreKey(cache);
		// An adapter can return a new native cache each time
		Object key = store.equals(new StoreKey(cache)) ? store : cache.getName();
		StoreState state = this.stores.get(key);
		return new GuardedStore(CacheDecorators.withoutTransactions(cache), this, (state != null) ? state : add(key));
	}

	private synchronized StoreState add(Object key) {
		if (this.stores.size() >= 2 * this.sizeAfterPurge) {
			purge();
		}
		return this.stores.computeIfAbsent(key, (absent) -> new StoreState(new Marks(this.lastReceived)));
	}

	/**
	 * Forget the stores that the application has dropped.
	 */
	public synchronized void purge() {
		this.stores.keySet().removeIf((key) -> key instanceof StoreKey store && store.isCollected());
		this.sizeAfterPurge = this.stores.size();
	}

	public long position() {
		return this.position;
	}

	public PauseLease lease() {
		return this.lease;
	}

	public TransactionStarts transactions() {
		return this.transactions;
	}

	/**
	 * Mark a change in several stores at one position, as one whose removal is queued.
	 * @param key the key, or {@code null} for all
	 * @param weight how many marks of a short key it counts as
	 * @return its position
	 */
	public synchronized long queued(List<GuardedStore> stores, @Nullable KeyPattern key, int weight) {
		long next = this.position + 1;
		stores.forEach((store) -> store.marks().queued(key, next));
		this.lastReceived = next;
		return publish(next, weight * stores.size());
	}

	/**
	 * Mark a change that the calling thread makes in a store itself.
	 * @param key the key, or {@code null} for all
	 * @param author the id of that thread, or of its reactive call
	 * @return its position
	 */
	synchronized long changed(Marks marks, @Nullable Object key, long author) {
		long next = this.position + 1;
		marks.add(key, next, author);
		return publish(next, 1);
	}

	private long publish(long next, int weight) {
		this.generationSize += weight;
		if (this.generationSize >= GENERATION) {
			this.generationSize = 0;
			this.stores.values().forEach((store) -> store.marks().forgetOldest());
		}
		this.position = next;
		return next;
	}

	/**
	 * Wait until the loads that a change has overtaken have ended, and their values are
	 * gone. A native read can get such a value.
	 * @param deadline when to give up, as a {@link System#nanoTime()}
	 * @return whether they have
	 */
	public boolean awaitOutdatedLoads(long deadline) throws InterruptedException {
		boolean ended = true;
		for (Fills.Fill fill : this.stores.values()
			.stream()
			.flatMap((store) -> store.fills().outdated().stream())
			.toList()) {
			ended &= fill.awaitEnd(deadline);
		}
		return ended;
	}

	public void reportTo(Statistics statistics) {
		this.statistics = statistics;
	}

	void removalFailed(Cache cache, Throwable failure) {
		this.statistics.warn("failed", cache.getName(),
				"Failed to evict from the cache '%s', which may now be stale: %s".formatted(cache.getName(),
						LogText.sanitize(failure.toString())));
	}

}
