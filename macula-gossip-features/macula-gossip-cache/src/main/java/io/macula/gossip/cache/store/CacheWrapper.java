package io.macula.gossip.cache.store;

import org.springframework.aop.RawTargetAccess;
import org.springframework.cache.Cache;

/**
 * A decorator that sends the evictions which application code makes directly on a
 * {@code Cache}. Where possible it has the class of the cache that it wraps, so casts
 * keep working.
 */
public interface CacheWrapper extends RawTargetAccess {

	/**
	 * Return the cache that sends nothing.
	 * @return the manager's own cache
	 */
	Cache unwrappedCache();

}
