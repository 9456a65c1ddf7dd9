package io.macula.gossip.cache.marks;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.macula.gossip.cache.store.CacheStore;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;

/**
 * A view of a cache whose reads never return an entry that is older than its key's latest
 * mark. A subclass implements {@code put}, because only it knows the value's origin. It
 * is as thread-safe as that subclass.
 */
public abstract class GuardedCache implements Cache {

	private final GuardedStore store;

	private final Cache cache;

	private final boolean hasLoader;

	/**
	 * Create a view.
	 * @param store the store
	 * @param hasLoader whether it loads absent entries itself
	 */
	protected GuardedCache(GuardedStore store, boolean hasLoader) {
		this.store = store;
		this.cache = store.cache();
		this.hasLoader = hasLoader;
	}

	protected final GuardedStore store() {
		return this.store;
	}

	protected final boolean hasLoader() {
		return this.hasLoader;
	}

	/**
	 * A read has found no entry, so the caller may load one.
	 * @param key the key
	 * @param origin the origin of that load
	 */
	protected abstract void missed(Object key, ValueOrigin origin);

	@Override
	public final String getName() {
		return this.cache.getName();
	}

	@Override
	public final Object getNativeCache() {
		return this.cache.getNativeCache();
	}

	@Override
	public final @Nullable ValueWrapper get(Object key) {
		long began = begin();
		long lateStarts = this.store.fills().lateStarts();
		ValueWrapper value = this.hasLoader ? readThrough(key, () -> this.cache.get(key))
				: isReadable(key) ? this.cache.get(key) : null;
		return result(key, value, began, lateStarts);
	}

	@Override
	public final <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		long began = begin();
		long lateStarts = this.store.fills().lateStarts();
		T value = this.hasLoader ? readThrough(key, () -> this.cache.get(key, type))
				: isReadable(key) ? this.cache.get(key, type) : null;
		return result(key, value, began, lateStarts);
	}

	@Override
	public final @Nullable CompletableFuture<?> retrieve(Object key) {
		long began = begin();
		long lateStarts = this.store.fills().lateStarts();
		CompletableFuture<?> value = isReadable(key) ? this.cache.retrieve(key) : null;
		if (value != null && !isStillReadable(key, lateStarts)) {
			value = null;
		}
		// A future can also complete with a miss
		if (value == null || !value.isDone() || value.isCompletedExceptionally() || value.join() == null) {
			missed(key, new ValueOrigin(began, ValueOrigin.NO_THREAD, transactions().ofAsynchronousLoad()));
		}
		return value;
	}

	private long begin() {
		ChangeLog log = this.store.log();
		log.lease().check();
		return log.position();
	}

	private TransactionStarts transactions() {
		return this.store.log().transactions();
	}

	/**
	 * Return whether a read without a loader may use the key's entry. Such a read takes
	 * no lock, so a stale entry counts as a miss instead of being removed.
	 */
	private boolean isReadable(Object key) {
		// First, because a removal that leaves the queue can pass to a fill
		if (this.store.pending(key) != 0) {
			return false;
		}
		Fills.Fill fill = this.store.fills().of(key);
		return fill == null || !fill.isOutdated();
	}

	/**
	 * Return whether no late start can have stored the value that was just read. That
	 * needs a key which has changed at some time.
	 */
	private boolean isStillReadable(Object key, long lateStarts) {
		return this.store.fills().lateStarts() == lateStarts || !this.store.isOutdated(key, ValueOrigin.at(0));
	}

	private <T> @Nullable T result(Object key, @Nullable T value, long began, long lateStarts) {
		if (value != null && (this.hasLoader || isStillReadable(key, lateStarts))) {
			return value;
		}
		missed(key, new ValueOrigin(began, ValueOrigin.NO_THREAD, transactions().ofThisThread()));
		return null;
	}

	/**
	 * Read from a store that has its own loader. Nothing shows whether the store calls
	 * it, so each read counts as a load.
	 */
	private <T> @Nullable T readThrough(Object key, Supplier<@Nullable T> read) {
		while (true) {
			Load load = new Load(this.store, key, transactions().ofThisThread());
			try {
				if (!load.prepare()) {
					this.store.remove(key);
				}
				load.beginUnseen();
				T value = read.get();
				if (load.isValid()) {
					return value;
				}
			}
			finally {
				load.end();
			}
		}
	}

	@Override
	public final <T> @Nullable T get(Object key, Callable<T> loader) {
		if (this.hasLoader) {
			return readThrough(key, () -> this.cache.get(key, loader));
		}
		while (true) {
			Load load = new Load(this.store, key, transactions().ofThisThread());
			try {
				if (!load.prepare()) {
					return new NoOpCache(getName()).get(key, loader);
				}
				AtomicReference<@Nullable T> own = new AtomicReference<>();
				T value = this.cache.get(key, () -> {
					load.begin();
					own.set(loader.call());
					return own.get();
				});
				if (!load.overlapsALateStart()) {
					return value;
				}
				// cache2k loads without a lock, and can then return another call's value
				if (load.hasLoaded()) {
					return own.get();
				}
			}
			finally {
				load.end();
			}
		}
	}

	@Override
	public final <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		ValueOrigin transaction = transactions().ofAsynchronousLoad();
		if (!CacheStore.isCaffeine(getNativeCache())) {
			// The caller may cancel its stage, which would skip the actions
			return retrieveInBackground(key, loader, transaction).copy();
		}
		// Caffeine stores the future at once, and holds no lock until it completes
		while (true) {
			Load load = new Load(this.store, key, transaction);
			load.setNonBlocking();
			try {
				CompletableFuture<T> value = load.prepare() ? retrieve(key, loader, load) : loader.get();
				if (load.hasLoaded()) {
					this.store.listUntilComplete(key, value);
				}
				if (load.isValid()) {
					return value.copy();
				}
			}
			finally {
				load.end();
			}
		}
	}

	/**
	 * Retrieve from a store that loads under its lock, on another thread, without making
	 * the caller wait for that lock.
	 */
	private <T> CompletableFuture<T> retrieveInBackground(Object key, Supplier<CompletableFuture<T>> loader,
			@Nullable ValueOrigin transaction) {
		Load load = new Load(this.store, key, transaction);
		CompletableFuture<T> value;
		try {
			value = load.joinIfReady() ? retrieve(key, loader, load) : CompletableFuture.supplyAsync(load::prepare)
				.thenCompose((prepared) -> prepared ? retrieve(key, loader, load) : loader.get());
		}
		catch (RuntimeException | Error ex) {
			load.end();
			throw ex;
		}
		return value.whenComplete((result, failure) -> load.end())
			.thenCompose((result) -> load.isValid() ? value : retrieveInBackground(key, loader, transaction));
	}

	private <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader, Load load) {
		return this.cache.retrieve(key, () -> {
			load.begin();
			return loader.get();
		});
	}

	/**
	 * Put a value unless there is a current entry.
	 * @param key the key
	 * @param value the value
	 * @param origin the origin of the value, if it was loaded
	 * @return the entry that was there
	 */
	protected final @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value,
			@Nullable ValueOrigin origin) {
		Load load = new Load(this.store, key, origin);
		try {
			if (!load.prepare()) {
				this.store.remove(key);
			}
			load.beginToStore();
			Optional<ValueWrapper> present = this.store.write(key,
					() -> Optional.ofNullable(this.cache.putIfAbsent(key, value)));
			this.store.noteLoad(key, () -> origin != null && present.isEmpty());
			return present.orElse(null);
		}
		finally {
			load.end();
		}
	}

	@Override
	public void evict(Object key) {
		evict(key, () -> {
			this.cache.evict(key);
			return true;
		});
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return evict(key, () -> this.cache.evictIfPresent(key));
	}

	@Override
	public void clear() {
		evict(null, () -> {
			this.cache.clear();
			return true;
		});
	}

	@Override
	public boolean invalidate() {
		return evict(null, this.cache::invalidate);
	}

	/**
	 * Make an eviction.
	 * @param key the key, or {@code null} for all
	 * @param eviction the call of the cache
	 * @return its result
	 */
	protected boolean evict(@Nullable Object key, BooleanSupplier eviction) {
		return this.store.evict(key, eviction);
	}

}
