package io.macula.gossip.cache.store;

import java.lang.ref.WeakReference;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Identifies a cache by its name and its native cache. Decorators that are created for
 * each call have the same key. It does not keep the native cache alive.
 */
public final class StoreKey {

	private final String name;

	private final WeakReference<Object> store;

	private final int hash;

	public StoreKey(Cache cache) {
		Object store = cache.getNativeCache();
		this.name = cache.getName();
		this.store = new WeakReference<>(store);
		this.hash = 31 * this.name.hashCode() + System.identityHashCode(store);
	}

	public boolean isCollected() {
		return this.store.refersTo(null);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof StoreKey key && this.name.equals(key.name) && !isCollected()
				&& this.store.refersTo(key.store.get()));
	}

	@Override
	public int hashCode() {
		return this.hash;
	}

}
