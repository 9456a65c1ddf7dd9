package io.macula.gossip.cache.eviction;

import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;

/**
 * The evictions and puts that a method's cache annotations will make once it has
 * returned. A {@link CachedCall} uses this to evict ahead of an event.
 */
public interface PendingChanges {

	/**
	 * Evict the entries that a method in progress will change, unless their keys depend
	 * on its result.
	 */
	void evictEarly(Object target, Method method, @Nullable Object[] arguments);

	boolean evictsByResult(Object target, Method method);

}
