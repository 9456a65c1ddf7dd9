package io.macula.gossip.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;

/**
 * Evicts cache entries on every instance of this application, for code that uses
 * {@code Cache} directly. The bean exists if {@code macula.gossip.cache.names} is set,
 * and in a standalone instance.
 * <p>
 * Inside a transaction, the other instances are notified when it ends, whatever its
 * outcome. No method waits for them. Each method throws an
 * {@link IllegalArgumentException} for a cache that the property does not name.
 * Thread-safe.
 * <p>
 * An eviction from another instance changes only this instance's memory if the store is
 * the simple cache, Caffeine, Ehcache or cache2k. It calls no writer or loader, renews no
 * time to idle and counts no hit. Reads through Spring see it at once. A read of the
 * native cache sees it once the entry is removed, which can wait for a load. Record and
 * enum keys are matched without their class name. On the module path, open a record's
 * package to {@code io.macula.gossip.cache}. One scan of a cache's keys serves all
 * waiting evictions of such keys. Ehcache's {@code loader-writer} counts as a writer,
 * even if it only loads.
 * <p>
 * A value is not shared if its key was evicted after its load, or the load's transaction,
 * began. To compare an entry with another instance's {@code put}, the starter reads it,
 * which a store other than Caffeine counts as a hit. A method that publishes a cluster
 * event makes its evictions before each event too. If its key uses {@code #result}, its
 * events and all later ones are held until it returns, or are sent after 1 s or 4 MiB
 * with a warning.
 * <p>
 * When a transaction ends, this instance evicts the entry again, because another thread
 * may have cached the old row meanwhile. A value that the transaction has put since
 * stays, unless the transaction is reactive or rolled back. A cache with a writer has its
 * whole memory cleared then. A transaction-aware manager discards a direct eviction on a
 * rollback, so nothing is sent. In a reactive transaction, an eviction from a
 * {@code beforeCommit} callback can be lost if an {@code afterCommit} callback fails, so
 * evict in the transactional method.
 * <p>
 * For direct evictions, the starter wraps the {@code CacheManager} beans, their covered
 * caches and the covered {@code Cache} beans. If a class is final, or has a final method
 * or a field that is not private, its wrapper has only its supertypes. It stays unwrapped
 * if a bean uses it by its class, or if it has an event listener or a scheduled method.
 * Start-up then fails if a bean evicts through it, and a warning is logged if one might.
 * A test must verify a Mockito spy itself, not its wrapper. A decorator that passes
 * evictions to another manager bean must do so on the calling thread, or the instances
 * send them back and forth.
 * <p>
 * A manager's calls to itself and removals through a {@code javax.cache.CacheManager}
 * stay local, so use this interface there. A cache that Spring has no class for needs an
 * adapter with {@code getName}, {@code getNativeCache}, {@code evict} and {@code clear}.
 * <p>
 * If a {@code CacheResolver} creates caches without a manager, the starter remembers the
 * first 256 and warns at the next. Keep a reference to each further one, or evictions
 * stop reaching it after a garbage collection. A dropped cache stays in memory if its
 * manager renames caches, creates a {@code Cache} for each call, or has your own class
 * behind {@code TransactionAwareCacheManagerProxy}.
 */
public interface ClusterCaches {

	/**
	 * Evict an entry here and on the other instances.
	 * @param cache the name of the cache
	 * @param key the key
	 */
	void evict(String cache, Object key);

	/**
	 * Evict an entry on the other instances only, after putting a new value here in a way
	 * that is not sent.
	 * @param cache the name of the cache
	 * @param key the key
	 */
	void evictOnOthers(String cache, Object key);

	/**
	 * Clear a cache here and on the other instances.
	 * @param cache the name of the cache
	 */
	void clear(String cache);

	/**
	 * Ask the connected instances to confirm that they have applied the evictions sent so
	 * far, including those of annotations. Call it after the transaction and the
	 * annotated method have ended, so that the next request reads the change on any
	 * instance. Does not block.
	 * @return the instances that have not confirmed within about 5 s; empty if all have
	 */
	CompletableFuture<List<NodeName>> flush();

}
