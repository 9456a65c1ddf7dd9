package io.macula.gossip.cache;

/**
 * Evicts cache entries on every instance of this application, for code that uses
 * {@code Cache} directly. The bean exists if {@code macula.gossip.cache.names} is set,
 * and in a standalone instance.
 * <p>
 * Inside a transaction, the other instances are notified when it ends, whatever its
 * outcome. No method waits for them. Each method throws an
 * {@link IllegalArgumentException} for a cache that the property does not name.
 * Thread-safe.
 */
public interface ClusterCaches {

	/**
	 * Evict an entry here and on the other instances.
	 * @param cache the name of the cache
	 * @param key the key
	 */
	void evict(String cache, Object key);

	/**
	 * Evict an entry on the other instances only, after putting a new value here.
	 * @param cache the name of the cache
	 * @param key the key
	 */
	void evictOnOthers(String cache, Object key);

	/**
	 * Clear a cache here and on the other instances.
	 * @param cache the name of the cache
	 */
	void clear(String cache);

}
