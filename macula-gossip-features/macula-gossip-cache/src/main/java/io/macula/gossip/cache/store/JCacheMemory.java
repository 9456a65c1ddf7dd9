package io.macula.gossip.cache.store;

import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

import javax.cache.configuration.CompleteConfiguration;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Lists and clears the entries of a JCache without side effects on the data behind it.
 * Spring's {@code JCacheCache} cannot be used for that: its {@code evict} and
 * {@code clear} call the cache's writer, which may delete rows. The keys come from the
 * provider's own API, because JCache's iterator counts as a read of each entry.
 */
final class JCacheMemory extends CacheMemory {

	private final javax.cache.Cache<?, ?> store;

	JCacheMemory(Cache cache) {
		super(cache);
		this.store = (javax.cache.Cache<?, ?>) cache.getNativeCache();
	}

	@Override
	public boolean isClosed() {
		return this.store.isClosed();
	}

	@Override
	public boolean hasWriter() {
		if (isFrom("org.ehcache.")) {
			return Ehcaches.hasLoaderOrWriter(this.store, this::isWriteThrough);
		}
		if (isFrom("org.cache2k.")) {
			return Cache2kMemory.hasWriter(this.store.unwrap(org.cache2k.Cache.class));
		}
		return isWriteThrough();
	}

	@Override
	public boolean hasLoader() {
		if (isFrom("org.ehcache.")) {
			return Ehcaches.hasLoaderOrWriter(this.store, this::isReadThrough);
		}
		if (isFrom("org.cache2k.")) {
			return Cache2kMemory.hasLoader(this.store.unwrap(org.cache2k.Cache.class));
		}
		return isReadThrough();
	}

	private boolean isReadThrough() {
		return isConfigured(CompleteConfiguration::isReadThrough);
	}

	private boolean isWriteThrough() {
		return isConfigured((settings) -> settings.isWriteThrough() && settings.getCacheWriterFactory() != null);
	}

	@SuppressWarnings("unchecked")
	private boolean isConfigured(Predicate<CompleteConfiguration<?, ?>> setting) {
		try {
			return setting.test(this.store.getConfiguration(CompleteConfiguration.class));
		}
		catch (IllegalArgumentException ex) {
			// The provider does not say
			return true;
		}
	}

	@Override
	public @Nullable Iterable<?> keys() {
		if (CacheStore.of(cache()) != CacheStore.LOCAL) {
			return null;
		}
		if (isFrom("org.ehcache.")) {
			return Ehcaches.keys(this.store);
		}
		if (isFrom("org.cache2k.")) {
			return this.store.unwrap(org.cache2k.Cache.class).keys();
		}
		if (isFrom("com.github.benmanes.caffeine.")) {
			return this.store.unwrap(com.github.benmanes.caffeine.cache.Cache.class).asMap().keySet();
		}
		// The reference implementation has only its iterator, in which an expired entry
		// is null
		return StreamSupport.stream(this.store.spliterator(), false)
			.filter(Objects::nonNull)
			.map(javax.cache.Cache.Entry::getKey)
			.toList();
	}

	@Override
	@SuppressWarnings("unchecked")
	boolean storeContains(Object key) {
		return ((javax.cache.Cache<Object, ?>) this.store).containsKey(key);
	}

	/**
	 * Without a writer, the application's decorators and entry listeners see the removal.
	 * Spring's {@code invalidate} would read an entry first.
	 */
	@Override
	public void clear() {
		if (hasWriter()) {
			this.store.clear();
		}
		else {
			cache().clear();
		}
	}

	/**
	 * Asks for the manager, because the application may have wrapped the cache.
	 */
	private boolean isFrom(String provider) {
		return Objects.<Object>requireNonNullElse(this.store.getCacheManager(), this.store)
			.getClass()
			.getName()
			.startsWith(provider);
	}

}
