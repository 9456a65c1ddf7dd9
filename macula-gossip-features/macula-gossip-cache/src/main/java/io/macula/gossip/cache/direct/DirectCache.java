package io.macula.gossip.cache.direct;

import java.util.List;
import java.util.function.BooleanSupplier;

import io.macula.gossip.cache.digest.ValueDigest;
import io.macula.gossip.cache.eviction.Replacement;
import io.macula.gossip.cache.marks.GuardedCache;
import io.macula.gossip.cache.marks.GuardedStore;
import io.macula.gossip.cache.marks.ValueOrigin;
import io.macula.gossip.cache.store.LocalChanges;
import org.jspecify.annotations.Nullable;

/**
 * The cache to which a {@link CacheWrapper} delegates. It sends evictions and puts to the
 * other instances, except for the puts that store what was loaded. Thread-safe.
 */
final class DirectCache extends GuardedCache {

	private final Misses misses;

	private final DirectEvictions evictions;

	DirectCache(GuardedStore store, Misses misses, DirectEvictions evictions) {
		super(store, store.memory().hasLoader());
		this.misses = misses;
		this.evictions = evictions;
	}

	@Override
	protected void missed(Object key, ValueOrigin origin) {
		// A store with a loader needs no put to fill it
		if (!hasLoader()) {
			this.misses.add(key, origin);
		}
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		Misses.Match miss = this.misses.take(key);
		ValueOrigin annotated = JCachePuts.changeInProgress();
		if (LocalChanges.isSendingSuppressed(getName(), key)) {
			// The application's decorator passes on a put that an outer wrapper handles
			store().put(key, value);
		}
		else if (annotated != null) {
			change(key, value, annotated);
		}
		else if (!this.evictions.canReload(store())) {
			store().noteOnlyCopy(key);
			store().put(key, value);
		}
		else if (miss != null) {
			load(key, value, miss);
		}
		else if (this.evictions.isStarting()) {
			// The application warms up its cache
			store().put(key, value);
		}
		else {
			change(key, value, ValueOrigin.ofThisThread(store().log().position()));
		}
	}

	private void load(Object key, @Nullable Object value, Misses.Match miss) {
		store().putLoaded(key, value, miss.origin());
		// A later put is a slow load, or a change after a miss that found no row
		if (!miss.amongFirstPuts() && !this.evictions.isStarting()) {
			this.evictions.put(getName(), key, value, ValueDigest.of(value), List.of());
		}
	}

	private void change(Object key, @Nullable Object value, ValueOrigin origin) {
		String digest = ValueDigest.of(value);
		Replacement put = Replacement.begin(store(), key, origin, false);
		store().replace(key, value, digest, origin);
		this.evictions.put(getName(), key, value, digest, List.of(put));
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		Misses.Match miss = this.misses.take(key);
		if (!this.evictions.canReload(store())) {
			store().noteOnlyCopy(key);
			return putIfAbsent(key, value, null);
		}
		return putIfAbsent(key, value, (miss != null) ? miss.origin() : null);
	}

	@Override
	protected boolean evict(@Nullable Object key, BooleanSupplier eviction) {
		this.misses.forgetOwn(key);
		boolean result = super.evict(key, eviction);
		this.evictions.evicted(store(), key);
		return result;
	}

}
