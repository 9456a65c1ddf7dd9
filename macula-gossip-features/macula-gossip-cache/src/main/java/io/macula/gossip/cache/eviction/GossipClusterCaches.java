package io.macula.gossip.cache.eviction;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import io.macula.gossip.cache.ClusterCaches;

/**
 * The {@link ClusterCaches} bean. Thread-safe.
 */
class GossipClusterCaches implements ClusterCaches {

	private final BroadcastCaches caches;

	GossipClusterCaches(BroadcastCaches caches) {
		this.caches = caches;
	}

	@Override
	public void evict(String cache, Object key) {
		this.caches.evict(cache, key);
	}

	@Override
	public void evictOnOthers(String cache, Object key) {
		this.caches.evictOnOthers(cache, key);
	}

	@Override
	public void clear(String cache) {
		this.caches.clear(cache);
	}

	@Override
	public CompletableFuture<List<NodeName>> flush() {
		return this.caches.flush();
	}

}
