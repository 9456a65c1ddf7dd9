package io.macula.gossip.cache.direct;

import java.util.function.BooleanSupplier;

import io.macula.gossip.cache.eviction.Replacement;
import io.macula.gossip.cache.marks.GuardedCache;
import io.macula.gossip.cache.marks.GuardedStore;
import io.macula.gossip.cache.marks.ValueOrigin;
import io.macula.gossip.cache.store.CacheWrapper;
import io.macula.gossip.cache.store.LocalChanges;
import org.jspecify.annotations.Nullable;

/**
 * The cache to which a {@link CacheWrapper} delegates. It sends evictions and changed
 * values to the other instances as evictions, and uses {@link Misses} to recognize the
 * puts that are only fills. Thread-safe.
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
		Misses.Match match = this.misses.take(key);
		Miss last = this.misses.last();
		ValueOrigin annotated = JCachePuts.changeInProgress();
		if (LocalChanges.isSendingSuppressed(getName(), key)) {
			// The application's decorator passes on a put that the outer wrapper has
			// classified already
			store().put(key, value, now());
		}
		else if (annotated != null) {
			change(key, value, annotated);
		}
		else if (last != null && last.isContinuedBy(key, value)) {
			store().putLoaded(key, value, originOf(last));
		}
		else if (!this.evictions.sendsPuts(store())) {
			// Its value may be the only copy, so only this thread's own miss counts
			store().put(key, value, (last != null && last.isUnfilled(key) && match != null) ? originOf(last) : now());
			filled(key, value, last);
		}
		else if (match != null && match.fill()) {
			store().putLoaded(key, value, originOf(match, key, last));
			filled(key, value, last);
		}
		else if (last != null && last.isUnfilled(key)) {
			// A very slow load, or one whose miss another thread's change has taken
			change(key, value, last.origin());
		}
		else {
			changeUnlessPartOfAFill(key, value, (match != null) ? match.origin() : now(), last);
		}
	}

	/**
	 * A value that may be the only copy is kept after this thread's own eviction, however
	 * that was made.
	 */
	private ValueOrigin originOf(Miss own) {
		ValueOrigin origin = own.origin();
		return this.evictions.sendsPuts(store()) ? origin
				: new ValueOrigin(origin.position(), own.thread(), origin.transaction());
	}

	/**
	 * Another thread's put may have taken this thread's miss, so that the match is a
	 * later one.
	 */
	private static ValueOrigin originOf(Misses.Match match, Object key, @Nullable Miss last) {
		return (last != null && last.isUnfilled(key)) ? match.origin().and(last.origin()) : match.origin();
	}

	private ValueOrigin now() {
		return ValueOrigin.ofThisThread(store().log().position());
	}

	private void filled(Object key, @Nullable Object value, @Nullable Miss last) {
		if (last != null && last.isUnfilled(key)) {
			last.fill(value).stream().filter(Miss.EarlyPut::outdated).forEach((put) -> store().drop(put.key()));
		}
	}

	private void change(Object key, @Nullable Object value, ValueOrigin origin) {
		this.misses.forgetLast();
		replace(key, value, origin, null);
	}

	private void replace(Object key, @Nullable Object value, ValueOrigin origin, @Nullable BooleanSupplier fill) {
		Replacement put = Replacement.begin(store(), key, origin, false);
		store().replace(key, value, origin);
		this.evictions.replaced(put, fill);
	}

	private void changeUnlessPartOfAFill(Object key, @Nullable Object value, ValueOrigin origin, @Nullable Miss last) {
		Miss.EarlyPut early = (last != null) ? last.expect(key, value, store().isOutdated(key, last.origin())) : null;
		if (early == null) {
			change(key, value, origin);
			return;
		}
		replace(key, value, origin, early.fill()::get);
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		Misses.Match match = this.misses.take(key);
		Miss last = this.misses.last();
		ValueOrigin matched = (match != null) ? originOf(match, key, last) : null;
		ValueOrigin own = null;
		if (last != null && last.isUnfilled(key)) {
			own = originOf(last);
			last.fill(value);
		}
		if (match == null) {
			return putIfAbsent(key, value, null);
		}
		return putIfAbsent(key, value, this.evictions.sendsPuts(store()) ? matched : own);
	}

	@Override
	protected boolean evict(@Nullable Object key, BooleanSupplier eviction) {
		// A put after this thread's own eviction is not the fill of its earlier miss
		Miss last = this.misses.last();
		if (last != null && (key == null || last.isUnfilled(key))) {
			this.misses.forget(last);
		}
		boolean result = super.evict(key, eviction);
		this.evictions.evicted(store(), key);
		return result;
	}

}
