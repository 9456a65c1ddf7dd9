package io.macula.gossip.cache.marks;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import io.macula.gossip.cache.digest.ValueDigest;
import io.macula.gossip.cache.key.Mark;
import io.macula.gossip.cache.store.CacheMemory;
import io.macula.gossip.cache.store.CacheStore;
import io.macula.gossip.cache.store.LocalChanges;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Writes to one store, and marks each change before making it. A put joins its key's
 * {@link Fills fill}, so the value is removed again if the key has changed since the
 * value's {@link ValueOrigin origin}. {@link GuardedCache} has the reads. Thread-safe.
 */
public final class GuardedStore {

	private static final int MAX_ONLY_COPIES = 10_000;

	private final Cache cache;

	private final CacheMemory memory;

	private final ChangeLog log;

	private final StoreState state;

	private final Marks marks;

	private final Fills fills;

	GuardedStore(Cache cache, ChangeLog log, StoreState state) {
		this.cache = cache;
		this.memory = CacheStore.memoryOf(cache);
		this.log = log;
		this.state = state;
		this.marks = state.marks();
		this.fills = state.fills();
	}

	/**
	 * Return the cache, without a transaction-aware decorator.
	 */
	public Cache cache() {
		return this.cache;
	}

	public CacheMemory memory() {
		return this.memory;
	}

	/**
	 * Return an object that is the same for all guards of this store, and lives as long.
	 */
	public Object identity() {
		return this.marks;
	}

	public ChangeLog log() {
		return this.log;
	}

	Marks marks() {
		return this.marks;
	}

	Fills fills() {
		return this.fills;
	}

	/**
	 * Return whether a call through Spring is loading or storing a value.
	 */
	public boolean isFilling() {
		return !this.fills.isEmpty();
	}

	/**
	 * Return whether a {@code @Cacheable} method has used this store.
	 */
	public AtomicBoolean readByAnnotation() {
		return this.state.readByAnnotation();
	}

	/**
	 * Note the put of a value that this store cannot reload, so that the repetition of an
	 * earlier eviction spares it.
	 */
	public void noteOnlyCopy(Object key) {
		Map<Object, Long> puts = this.state.onlyCopies();
		synchronized (puts) {
			puts.remove(key);
			puts.put(key, this.log.position());
			if (puts.size() > MAX_ONLY_COPIES) {
				puts.remove(puts.keySet().iterator().next());
			}
		}
	}

	/**
	 * Return a test for a value's digest, which computes that only if it is asked.
	 */
	static Predicate<String> digestOf(@Nullable Object value) {
		return (digest) -> digest.equals(ValueDigest.of(value));
	}

	/**
	 * Store an annotation's loaded value, unless it is outdated.
	 */
	public void fill(Object key, @Nullable Object value, ValueOrigin origin) {
		Fills.Fill other = this.fills.of(key);
		if (!this.marks.outdates(key, origin, digestOf(value)) && (other == null || !other.isOutdated())) {
			putLoaded(key, value, origin);
		}
		else {
			keep(key, value, origin);
		}
	}

	/**
	 * Put a loaded value, and remove it again if it is outdated. That is no reason to
	 * lose an equal entry. A writer gets the value either way.
	 */
	public void putLoaded(Object key, @Nullable Object value, ValueOrigin origin) {
		BooleanSupplier outdated = () -> this.marks.outdates(key, origin, digestOf(value));
		if (outdated.getAsBoolean() && !this.memory.hasWriter() && holds(key, ValueDigest.of(value))) {
			return;
		}
		noteLoad(key, () -> true);
		if (!put(key, value, null, this.log.position(), outdated)) {
			keep(key, value, origin);
		}
	}

	/**
	 * Put a value that is neither a load nor a change.
	 */
	public void put(Object key, @Nullable Object value) {
		put(key, value, null, this.log.position(), () -> false);
	}

	void keep(Object key, @Nullable Object value, ValueOrigin origin) {
		if (origin.kept() != null) {
			origin.kept().put(this.marks, key, value, origin.position(), this.memory.timeToLive());
		}
	}

	Cache.@Nullable ValueWrapper kept(Object key, @Nullable ValueOrigin transaction) {
		return (transaction != null && transaction.kept() != null && KeptValues.exist())
				? transaction.kept().get(this.marks, key) : null;
	}

	/**
	 * Notice the loads of a key, as long as the caller holds the result.
	 * @param reactive whether its transaction is bound to no thread
	 */
	public Reloads.Watch watch(Object key, boolean reactive) {
		return this.state.reloads().watch(key, reactive ? null : Thread.currentThread());
	}

	/**
	 * Note a load, before its fill ends.
	 * @param loads tells whether there is one, and is asked only for a watched key
	 */
	void noteLoad(Object key, BooleanSupplier loads) {
		Reloads.Watch watch = this.state.reloads().of(key);
		// The transaction itself reads its new row
		if (watch != null && (!watch.isOfThisThread() || this.log.transactions().isSuspended())
				&& loads.getAsBoolean()) {
			watch.load(this.log.position());
		}
	}

	/**
	 * Put a changed value, which outdates the loads of other values.
	 * @param digest that of the value, if known
	 */
	public void replace(Object key, @Nullable Object value, @Nullable String digest, ValueOrigin origin) {
		Change change = markAndTest(key, digest, origin);
		Reloads.Watch watch = this.state.reloads().of(key);
		if (watch != null) {
			watch.put(change.position());
		}
		put(key, value, digest, change.position(), () -> change.outdated()
				|| this.marks.changedSince(change.position(), key, Mark.NO_THREAD, (put) -> put.equals(digest)));
	}

	/**
	 * Mark a put, and find out whether another change of the key has come since its
	 * origin.
	 */
	public Change markAndTest(Object key, @Nullable String digest, ValueOrigin origin) {
		synchronized (this.log) {
			boolean outdated = this.marks.outdates(key, origin, (put) -> put.equals(digest));
			return new Change(this.log.changed(this.marks, key, origin.author(), digest), outdated);
		}
	}

	/**
	 * Put a value, and return whether it was current.
	 */
	private boolean put(Object key, @Nullable Object value, @Nullable String digest, long position,
			BooleanSupplier outdated) {
		Fills.Fill fill = this.fills.join(key, position, Thread.currentThread(), digest);
		try {
			// After joining, so that a change either shows here or finds the fill
			boolean late = outdated.getAsBoolean();
			if (late) {
				fill.startLate();
			}
			long pending = this.marks.pending(key, Mark.NO_VALUE);
			write(key, () -> {
				this.cache.put(key, value);
				return true;
			});
			if (pending != 0) {
				this.state.cleaned().add(key, pending);
			}
			return !late;
		}
		finally {
			leave(key, fill, Thread.currentThread());
		}
	}

	/**
	 * Mark an eviction, and run the application's own call for it.
	 * @param key the key, or {@code null} for all
	 */
	public boolean evict(@Nullable Object key, BooleanSupplier eviction) {
		if (!LocalChanges.isRemovalInProgress()) {
			mark(key);
		}
		return write(key, eviction::getAsBoolean);
	}

	/**
	 * Outdate the loads in progress, but keep the entry.
	 * @param key the key, or {@code null} for all
	 */
	public void mark(@Nullable Object key) {
		this.log.changed(this.marks, key, Thread.currentThread().getId(), null);
	}

	/**
	 * Run a change on the cache without letting a wrapper inside it send the change
	 * again. A store with a writer is cleared afterwards if a clear has overlapped the
	 * transaction.
	 */
	<T> T write(@Nullable Object key, Supplier<T> change) {
		return LocalChanges.runSentByCaller(this.cache.getName(), key, this.memory.hasWriter()
				? () -> this.state.clears().write(change, () -> drop(null, Long.MAX_VALUE)) : change);
	}

	/**
	 * Mark a change and drop the entry from memory, without waiting for its load.
	 * @param key the key, or {@code null} for all
	 * @param position an entry stays if it was put after this position, either as the
	 * only copy or by this thread's transaction, whose end checks it
	 * @return {@code false} if the store cannot be cleared without waiting
	 */
	public boolean drop(@Nullable Object key, long position) {
		mark(key);
		Reloads reloads = this.state.reloads();
		Map<Object, Long> onlyCopies = this.state.onlyCopies();
		if (this.memory.hasWriter()
				|| (key == null && this.fills.isEmpty() && reloads.isEmpty() && onlyCopies.isEmpty())) {
			clear();
			return true;
		}
		Stream<Object> stored = (key != null) ? Stream.of(key) : keys();
		if (stored == null) {
			return false;
		}
		stored.filter(
				(each) -> !reloads.isPutByThisThread(each, position) && onlyCopies.getOrDefault(each, -1L) < position)
			.toList()
			.forEach(this::removeUnlessFilling);
		return true;
	}

	/**
	 * Return the keys, or {@code null} if the store cannot list them.
	 */
	public @Nullable Stream<Object> keys() {
		// First, because a future can complete in between
		List<Object> loading = List.copyOf(this.state.futures().keySet());
		Iterable<?> stored = this.memory.keys();
		if (stored == null) {
			return null;
		}
		// A store's own spliterator may promise a size, which other threads change
		return Stream.concat(loading.stream(),
				StreamSupport.stream(Spliterators.spliteratorUnknownSize(stored.iterator(), 0), false));
	}

	/**
	 * Include a key in {@link #keys()} while its entry is an incomplete future, which
	 * Caffeine does not list.
	 */
	void listUntilComplete(Object key, CompletableFuture<?> entry) {
		this.state.futures().put(key, entry);
		entry.whenComplete((value, failure) -> this.state.futures().remove(key, entry));
	}

	/**
	 * Return the position of a key's change if its old entry may still be in the store,
	 * or else 0. An entry is not old if it has the value that was put.
	 */
	long pending(Object key) {
		long change = this.marks.pending(key, Mark.NO_VALUE);
		return (change == 0 || this.state.cleaned().includes(key, change) || holdsTheNewValue(key)) ? 0 : change;
	}

	private boolean holdsTheNewValue(Object key) {
		return this.marks.pending(key, (digest) -> holds(key, digest)) == 0;
	}

	private boolean holds(Object key, @Nullable String digest) {
		Cache.ValueWrapper entry = (digest != null) ? this.memory.peek(key) : null;
		return entry != null && Objects.equals(digest, ValueDigest.of(entry.get()));
	}

	/**
	 * Make a queued removal early, for a reader that is about to load the key.
	 */
	void clean(Object key, long change) {
		if (change == 0) {
			return;
		}
		this.state.cleaned().clean(key, change, () -> !this.fills.includesCurrentThread(), () -> {
			remove(key);
			return true;
		});
	}

	/**
	 * Make a queued removal for the queue's thread, unless a reader has made it.
	 * @param change the position of the change
	 */
	public void removeQueued(Object key, long change) {
		this.state.cleaned().clean(key, change, () -> true, () -> !holdsTheNewValue(key) && removeUnlessFilling(key));
	}

	/**
	 * The queued removals up to a position have been made.
	 */
	public void removedUpTo(long position) {
		this.marks.removedUpTo(position);
		this.state.cleaned().forgetUpTo(position);
	}

	private boolean removeUnlessFilling(Object key) {
		boolean removes = !this.fills.handOver(key);
		if (removes) {
			remove(key);
		}
		return removes;
	}

	void remove(Object key) {
		if (this.memory.hasWriter()) {
			clear();
		}
		else {
			LocalChanges.runWithoutSending(() -> this.memory.remove(key));
		}
	}

	/**
	 * Clear the store's memory, without calling its writer. The caller has marked the
	 * change.
	 */
	public void clear() {
		// Skip an empty store, because a clear visits every slot of its hash table
		if (!this.fills.holdsWithoutAFill(this.memory::countsNoEntries)) {
			this.state.clears().clear(() -> LocalChanges.runWithoutSending(this.memory::clear));
		}
	}

	void leave(Object key, Fills.Fill fill, Thread member) {
		fill.leave(member, () -> {
			try {
				remove(key);
			}
			catch (RuntimeException | Error ex) {
				this.log.removalFailed(this.cache, ex);
			}
		});
	}

	/**
	 * A change that has been marked.
	 *
	 * @param position its position
	 * @param outdated whether its key had changed since it began
	 */
	public record Change(long position, boolean outdated) {
	}

}
