package io.macula.gossip.cache.marks;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.macula.gossip.cache.key.Mark;
import io.macula.gossip.cache.store.CacheStore;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.support.AbstractValueAdaptingCache;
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
		return (value != null && isStillReadable(key, lateStarts)) ? value : keptOrMissed(key, began);
	}

	@Override
	@SuppressWarnings("unchecked")
	public final <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		long began = begin();
		long lateStarts = this.store.fills().lateStarts();
		T value = this.hasLoader ? readThrough(key, () -> this.cache.get(key, type))
				: isReadable(key) ? this.cache.get(key, type) : null;
		if (value != null && isStillReadable(key, lateStarts)) {
			return value;
		}
		ValueWrapper kept = keptOrMissed(key, began);
		return (kept != null) ? (T) kept.get() : null;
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
		if (value != null && value.isDone() && !value.isCompletedExceptionally() && value.join() != null) {
			return value;
		}
		ValueWrapper kept = keptOrMissed(key, began);
		if (kept != null) {
			boolean plain = this.cache instanceof AbstractValueAdaptingCache adapter && !adapter.isAllowNullValues();
			return CompletableFuture.completedFuture(plain ? kept.get() : kept);
		}
		ValueOrigin origin = ValueOrigin.at(began).and(transactions().ofTransaction());
		ReactiveStarts.missed((transaction) -> {
			missed(key, origin.and(transaction));
			return this.store.kept(key, transaction);
		});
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
		return this.store.fills().lateStarts() == lateStarts || this.hasLoader
				|| !this.store.marks().changedSince(0, key, Mark.NO_THREAD, Mark.NO_VALUE);
	}

	private @Nullable ValueWrapper keptOrMissed(Object key, long began) {
		ValueOrigin transaction = transactions().ofThisThread();
		ValueWrapper kept = this.store.kept(key, transaction);
		if (kept == null || kept.get() == null) {
			missed(key, ValueOrigin.at(began).and(transaction));
		}
		return kept;
	}

	private @Nullable ValueWrapper kept(Object key) {
		if (!KeptValues.exist()) {
			return null;
		}
		begin();
		return this.store.kept(key, transactions().ofThisThread());
	}

	/**
	 * Read from a store that has its own loader. Nothing shows whether the store calls
	 * it, so each read counts as a load, and no transaction's age can apply.
	 */
	private <T> @Nullable T readThrough(Object key, Supplier<@Nullable T> read) {
		while (true) {
			try (Load load = new Load(this.store, key)) {
				load.prepareOrRemove();
				load.beginUnseen();
				T value = read.get();
				if (load.isValid()) {
					return value;
				}
			}
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public final <T> @Nullable T get(Object key, Callable<T> loader) {
		if (this.hasLoader) {
			return readThrough(key, () -> this.cache.get(key, loader));
		}
		ValueWrapper kept = kept(key);
		if (kept != null) {
			return (T) kept.get();
		}
		// An asynchronous store calls the loader on another thread
		ValueOrigin transaction = transactions().ofTransaction();
		while (true) {
			try (Load load = new Load(this.store, key)) {
				if (!load.prepare()) {
					return new NoOpCache(getName()).get(key, loader);
				}
				T value = this.cache.get(key, load.calling(loader, transaction));
				if (!load.overlapsALateStart()) {
					return value;
				}
				// cache2k loads without a lock, and can then return another call's value
				if (load.hasLoaded()) {
					return (T) load.value();
				}
			}
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public final <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		ValueWrapper kept = kept(key);
		if (kept != null) {
			return CompletableFuture.completedFuture((T) kept.get());
		}
		ValueOrigin transaction = transactions().ofThisThread();
		if (!CacheStore.isCaffeine(getNativeCache())) {
			// The caller may cancel its stage, which would skip the actions
			return retrieveInBackground(key, loader, transaction).copy();
		}
		// Caffeine stores the future at once, and holds no lock until it completes
		while (true) {
			try (Load load = new Load(this.store, key)) {
				load.setNonBlocking();
				CompletableFuture<T> value = load.prepare() ? retrieve(key, loader, load, transaction) : loader.get();
				if (load.hasLoaded()) {
					this.store.listUntilComplete(key, value);
				}
				if (load.isValid()) {
					return value.copy();
				}
			}
		}
	}

	/**
	 * Retrieve from a store that loads under its lock, on another thread, without making
	 * the caller wait for that lock.
	 */
	private <T> CompletableFuture<T> retrieveInBackground(Object key, Supplier<CompletableFuture<T>> loader,
			@Nullable ValueOrigin transaction) {
		Load load = new Load(this.store, key);
		CompletableFuture<T> value;
		try {
			value = load.joinIfReady() ? retrieve(key, loader, load, transaction)
					: CompletableFuture.supplyAsync(load::prepare)
						.thenCompose((prepared) -> prepared ? retrieve(key, loader, load, transaction) : loader.get());
		}
		catch (RuntimeException | Error ex) {
			load.close();
			throw ex;
		}
		return value.whenComplete((result, failure) -> load.close())
			.thenCompose((result) -> load.isValid() ? value : retrieveInBackground(key, loader, transaction));
	}

	private <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader, Load load,
			@Nullable ValueOrigin transaction) {
		return this.cache.retrieve(key, () -> {
			load.begin(transaction);
			return (transaction != null) ? loader.get().thenApply(load::keep) : loader.get();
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
		try (Load load = new Load(this.store, key)) {
			load.prepareOrRemove();
			load.beginToStore(origin, GuardedStore.digestOf(value));
			load.keep(value);
			Optional<ValueWrapper> present = this.store.write(key,
					() -> Optional.ofNullable(this.cache.putIfAbsent(key, value)));
			this.store.noteLoad(key, () -> origin != null && present.isEmpty());
			return present.orElse(null);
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
