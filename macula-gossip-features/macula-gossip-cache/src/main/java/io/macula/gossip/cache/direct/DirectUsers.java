package io.macula.gossip.cache.direct;

import java.util.Map;

/**
 * Finds the code that uses a cache manager or a {@code Cache} bean, other than through
 * Spring's annotations.
 */
public interface DirectUsers {

	/**
	 * Return whether any code may evict through a bean.
	 * @param bean the name of the manager or the cache
	 * @return whether it may
	 */
	boolean mayExist(String bean);

	/**
	 * Return the beans whose direct evictions can go only through a bean, and would be
	 * lost there.
	 * @param bean the name of the manager or the cache
	 * @return their classes by their names
	 */
	Map<String, Class<?>> dependingOn(String bean);

}
