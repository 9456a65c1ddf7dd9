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
 * Assigns a position to each change of this instance's caches, whether local or received,
 * and holds the state of each store. A thread that has read a position sees the
 * {@link Marks} of all changes up to it. Thread-safe.
 */
public final class ChangeLog {

	/** Between one and two times this many marks are kept, for all stores together. */
	private static final int GENERATION = 16_384;

	private final Map<Object, StoreState> stores = new ConcurrentHashMap<>();

	private final PauseLease lease = new PauseLease();

	private final TransactionStarts transactions = new TransactionStarts(this::position);

	private volatile Statistics statistics = new Statistics();

	private volatile long position;

	/**
	 * The position of the last queued change. A store that is first seen later may have
	 * missed it, and so counts as cleared at that position.
	 */
	private long lastReceived;

	private int generationSize;

	private int sizeAfterPurge;

	/**
	 * Return a guard for a cache. All guards of one store share their state.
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
	 * Mark a change whose removal is queued, at the same position in several stores.
	 * @param key the key, or {@code null} for all
	 * @param digest that of the value which was put, if known
	 * @param weight how many marks of a short key it counts as
	 * @return its position
	 */
	public synchronized long queued(List<GuardedStore> stores, @Nullable KeyPattern key, @Nullable String digest,
			int weight) {
		long next = this.position + 1;
		stores.forEach((store) -> store.marks().queued(key, next, digest));
		this.lastReceived = next;
		return publish(next, weight * stores.size());
	}

	/**
	 * Mark a change that the calling thread makes in a store itself.
	 * @param key the key, or {@code null} for all
	 * @param author the id of that thread, or of its reactive call
	 * @return its position
	 */
	synchronized long changed(Marks marks, @Nullable Object key, long author, @Nullable String digest) {
		long next = this.position + 1;
		marks.add(key, next, author, digest);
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
	 * Wait until the outdated fills have ended, and their values are gone. A read of the
	 * native cache could otherwise get such a value.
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
