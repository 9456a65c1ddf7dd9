package io.macula.gossip.cache.eviction;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.coverage.CacheFinder;
import org.apache.commons.logging.impl.NoOpLog;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * The {@link ClusterCaches} bean of a standalone instance that names no caches. It
 * changes the caches of this instance. Thread-safe.
 */
public class StandaloneCaches implements ClusterCaches {

	private final CacheFinder caches;

	/**
	 * Create the bean.
	 * @param managers returns the application's cache managers by their bean names
	 */
	public StandaloneCaches(Supplier<Map<String, CacheManager>> managers) {
		this.caches = new CacheFinder(List.of("*"), managers, Set::of, Set::of, Set::of, new NoOpLog());
	}

	@Override
	public void evict(String cache, Object key) {
		this.caches.named(cache).forEach((local) -> local.evict(key));
	}

	@Override
	public void evictOnOthers(String cache, Object key) {
		// There is no other instance
	}

	@Override
	public void clear(String cache) {
		this.caches.named(cache).forEach(Cache::clear);
	}

	@Override
	public CompletableFuture<List<NodeName>> flush() {
		return CompletableFuture.completedFuture(List.of());
	}

}
