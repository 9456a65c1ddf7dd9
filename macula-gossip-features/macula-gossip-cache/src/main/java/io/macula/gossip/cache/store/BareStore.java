package io.macula.gossip.cache.store;

import java.util.Map;
import java.util.Objects;

import org.springframework.cache.support.NoOpCache;

/**
 * Evicts from a map or a Caffeine cache after the application's own {@code Cache} around
 * it has been collected. That class may have changed the keys, so a key that is not found
 * clears the store.
 */
final class BareStore extends NoOpCache {

	private final Object store;

	BareStore(String name, Object store) {
		super(name);
		this.store = store;
	}

	@Override
	public Object getNativeCache() {
		return this.store;
	}

	@Override
	public void evict(Object key) {
		evictIfPresent(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return entries().remove(key) != null || invalidate();
	}

	@Override
	public void clear() {
		entries().clear();
	}

	@Override
	public boolean invalidate() {
		boolean present = !entries().isEmpty();
		clear();
		return present;
	}

	private Map<?, ?> entries() {
		return Objects.requireNonNull(CacheStore.entriesOf(this.store));
	}

}
