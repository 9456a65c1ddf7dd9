package io.macula.gossip.cache.eviction;

import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.broadcast.order.Transactions;
import io.macula.gossip.cache.marks.GuardedStore;
import io.macula.gossip.cache.marks.Reloads;
import io.macula.gossip.cache.marks.ValueOrigin;
import org.jspecify.annotations.Nullable;

/**
 * A put of a changed value in one store, which its transaction has yet to commit.
 *
 * @param store the store
 * @param key the key
 * @param origin when the change began
 * @param loads notices the key's loads, if there may be a transaction
 * @param endsWatch whether the next commit is the last; a reactive put can have several
 */
public record Replacement(GuardedStore store, Object key, ValueOrigin origin, Reloads.@Nullable Watch loads,
		AtomicBoolean endsWatch) {

	/**
	 * Begin to follow a key, before its value is put.
	 * @param reactive whether the put may be part of a reactive transaction
	 */
	public static Replacement begin(GuardedStore store, Object key, ValueOrigin origin, boolean reactive) {
		return new Replacement(store, key, origin,
				(reactive || Transactions.isActive()) ? store.watch(key, reactive) : null,
				new AtomicBoolean(!reactive));
	}

	/**
	 * Mark the end of the transaction.
	 * @return {@code false} if another change or a load has followed the put, so that the
	 * entry may hold the old row
	 */
	boolean commit(@Nullable String digest) {
		boolean outdated = this.store.markAndTest(this.key, digest, this.origin).outdated();
		if (this.loads == null) {
			return !outdated;
		}
		if (this.endsWatch.getAndSet(false)) {
			this.loads.end();
		}
		return !outdated && !this.loads.isReloadedSince(this.origin.position());
	}

}
