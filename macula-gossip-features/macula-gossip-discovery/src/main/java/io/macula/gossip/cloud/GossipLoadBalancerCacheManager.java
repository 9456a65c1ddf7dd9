package io.macula.gossip.cloud;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;

/**
 * Keeps the cluster's instances out of LoadBalancer's cache, where they would stay for 35
 * seconds after a change. Evicting them instead would race with a look-up that is about
 * to store them. The instances of other discovery clients are cached as before.
 */
public final class GossipLoadBalancerCacheManager implements LoadBalancerCacheManager {

	private final LoadBalancerCacheManager delegate;

	/**
	 * Create a cache manager.
	 * @param delegate the cache manager of LoadBalancer
	 */
	public GossipLoadBalancerCacheManager(LoadBalancerCacheManager delegate) {
		this.delegate = delegate;
	}

	@Override
	public @Nullable Cache getCache(String name) {
		Cache cache = this.delegate.getCache(name);
		return (cache != null) ? new FilteringCache(cache) : null;
	}

	@Override
	public Collection<String> getCacheNames() {
		return this.delegate.getCacheNames();
	}

	private record FilteringCache(Cache cache) implements Cache {

		@Override
		public void put(Object key, @Nullable Object value) {
			if (!(value instanceof List<?> instances && instances.stream()
				.anyMatch((instance) -> instance instanceof GossipServiceInstance
						|| instance instanceof HealthCheckedInstance))) {
				this.cache.put(key, value);
			}
		}

		@Override
		public String getName() {
			return this.cache.getName();
		}

		@Override
		public Object getNativeCache() {
			return this.cache.getNativeCache();
		}

		@Override
		public @Nullable ValueWrapper get(Object key) {
			return this.cache.get(key);
		}

		@Override
		public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
			return this.cache.get(key, type);
		}

		@Override
		public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
			return this.cache.get(key, valueLoader);
		}

		@Override
		public void evict(Object key) {
			this.cache.evict(key);
		}

		@Override
		public void clear() {
			this.cache.clear();
		}

	}

}
