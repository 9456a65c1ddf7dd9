package io.macula.gossip.cache.eviction;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.marks.GuardedCache;
import io.macula.gossip.cache.marks.GuardedStore;
import io.macula.gossip.cache.marks.ValueOrigin;
import io.macula.gossip.cache.store.CacheDecorators;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * A cache that takes part in eviction, as an annotation or {@link ClusterCaches} uses it.
 *
 * @param cache the cache, which may have Spring's transaction-aware decorator
 * @param store its store
 * @param hasLoader whether it loads absent entries itself
 */
public record CoveredCache(Cache cache, GuardedStore store, boolean hasLoader) {

	/**
	 * Return a view for one call of a method. It sends nothing.
	 * @param change when the call began, if its put is a change and not a load
	 */
	public Cache newView(@Nullable ValueOrigin change) {
		Cache view = new View(this.store, this.hasLoader, change);
		return (this.cache != this.store.cache()) ? CacheDecorators.withTransactions(view) : view;
	}

	/**
	 * Remembers the call's miss until its put, which can come on another thread.
	 */
	private static final class View extends GuardedCache {

		private final @Nullable ValueOrigin change;

		private final long began;

		private volatile @Nullable ValueOrigin miss;

		View(GuardedStore store, boolean hasLoader, @Nullable ValueOrigin change) {
			super(store, hasLoader);
			this.change = change;
			this.began = store.log().position();
		}

		@Override
		protected void missed(Object key, ValueOrigin origin) {
			this.miss = origin;
		}

		@Override
		public void put(Object key, @Nullable Object value) {
			if (this.change != null) {
				store().replace(key, value, null, this.change);
			}
			else {
				// There is no miss if an error handler has ignored the read's failure
				store().fill(key, value, (this.miss != null) ? this.miss : ValueOrigin.at(this.began));
			}
		}

	}

}
