package io.macula.gossip.feature;

import java.util.List;

/**
 * Tells the endpoint which caches the evictions of other instances reach.
 */
public interface CacheReport {

	List<CacheCoverage> coverage();

}
