package io.macula.gossip.cache.eviction;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.macula.gossip.NodeName;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.marks.GuardedStore;
import io.macula.gossip.cache.marks.ValueOrigin;
import io.macula.gossip.cache.store.LocalChanges;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.util.Assert;

/**
 * The {@link ClusterCaches} bean. Thread-safe.
 */
class GossipClusterCaches implements ClusterCaches {

	private final BroadcastCaches caches;

	private final Flushes flushes;

	GossipClusterCaches(BroadcastCaches caches, Flushes flushes) {
		this.caches = caches;
		this.flushes = flushes;
	}

	@Override
	public void evict(String cache, Object key) {
		evictEverywhere(cache, key, (local) -> local.evict(key));
	}

	@Override
	public void clear(String cache) {
		evictEverywhere(cache, null, Cache::clear);
	}

	private void evictEverywhere(String name, @Nullable Object key, Consumer<Cache> eviction) {
		List<Cache> here = named(name);
		for (Cache cache : here) {
			CoveredCache covered = this.caches.resolve(cache);
			LocalChanges.runSentByCaller(cache.getName(), key, () -> {
				eviction.accept((covered != null) ? covered.newView(null) : cache);
				return true;
			});
		}
		this.caches.sender().evicted(name, key, storesOf(here), null);
	}

	@Override
	public void evictOnOthers(String cache, Object key) {
		List<GuardedStore> stores = storesOf(named(cache));
		// The position of the first mark. An earlier load is outdated or has ended.
		ValueOrigin origin = ValueOrigin.ofThisThread(this.caches.log().position() + 1);
		List<Replacement> puts = stores.stream().map((store) -> Replacement.begin(store, key, origin, false)).toList();
		stores.forEach((store) -> store.mark(key));
		this.caches.sender().replaced(cache, key, puts, null);
	}

	private List<Cache> named(String cache) {
		Assert.isTrue(this.caches.local().includes(cache),
				() -> "The cache '%s' is not shared with other instances. Add it to macula.gossip.cache.names."
					.formatted(cache));
		return this.caches.local().named(cache);
	}

	private List<GuardedStore> storesOf(List<Cache> caches) {
		return caches.stream().map(this.caches::resolve).filter(Objects::nonNull).map(CoveredCache::store).toList();
	}

	@Override
	public CompletableFuture<List<NodeName>> flush() {
		return this.flushes.flush();
	}

}
