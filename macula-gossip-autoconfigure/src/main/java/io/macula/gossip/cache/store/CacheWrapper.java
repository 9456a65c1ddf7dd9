package io.macula.gossip.cache.store;

import org.springframework.aop.RawTargetAccess;
import org.springframework.cache.Cache;

/**
 * A cache that sends the application's direct evictions. It is an instance of the class
 * of the cache that it wraps, so casts keep working.
 */
public interface CacheWrapper extends RawTargetAccess {

	/**
	 * Return the cache that sends nothing.
	 * @return the manager's own cache
	 */
	Cache unwrappedCache();

}
