package io.macula.gossip.cache.marks;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

import io.macula.gossip.cache.key.Mark;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a read that may load its entry under the store's lock. It waits for an
 * outdated {@link Fills fill} to end, and tells whether the read must be repeated. A
 * plain hit joins no fill. Callers that wait for a load join its fill, so they share its
 * value even if that is not kept. Otherwise frequent evictions would make them load one
 * after another. Its methods are called in sequence, but on any thread.
 */
final class Load implements Callable<@Nullable Object>, AutoCloseable {

	private final GuardedStore store;

	private final Object key;

	private final Thread caller = Thread.currentThread();

	private final long began;

	private final long lateStarts;

	private Fills.@Nullable Fill fill;

	private boolean cleaned;

	private boolean loaded;

	/** The origin of a value that is outdated before it is stored. */
	private @Nullable ValueOrigin late;

	private boolean nonBlocking;

	private @Nullable Callable<?> loader;

	private @Nullable ValueOrigin transaction;

	private @Nullable Object value;

	Load(GuardedStore store, Object key) {
		store.log().lease().check();
		this.store = store;
		this.key = key;
		this.began = store.log().position();
		this.lateStarts = store.fills().lateStarts();
	}

	/**
	 * The store keeps the load's future, so this read neither waits for a loader nor
	 * makes others wait for its own.
	 */
	void setNonBlocking() {
		this.nonBlocking = true;
	}

	/**
	 * Do what {@link #prepare()} does, unless that would have to wait.
	 */
	boolean joinIfReady() {
		// First, because a removal that leaves the queue can pass to a fill
		long change = pending();
		Fills.Fill other = this.store.fills().of(this.key);
		boolean ready = change == 0 && (other == null || !other.isOutdatedFor(this.began));
		if (ready && other != null) {
			join();
		}
		return ready;
	}

	/**
	 * Wait until the store has no outdated value, and is not about to get one. The
	 * store's lock would make this read wait as long.
	 * @return {@code false} if this thread cannot wait, because the outdated fill may
	 * need a lock that it holds, or the read must not block
	 */
	boolean prepare() {
		while (!joinIfReady()) {
			Fills.Fill other = this.store.fills().of(this.key);
			if (other != null && other.isOutdatedFor(this.began)) {
				if ((this.nonBlocking && other.isBlocking()) || this.store.fills().includesCurrentThread()) {
					return false;
				}
				other.awaitEnd();
			}
			else {
				this.store.clean(this.key, pending());
				this.cleaned = true;
			}
		}
		return true;
	}

	void prepareOrRemove() {
		if (!prepare()) {
			this.store.remove(this.key);
		}
	}

	/**
	 * One removal is enough for this read, however many changes follow.
	 */
	private long pending() {
		return this.cleaned ? 0 : this.store.pending(this.key);
	}

	private Fills.Fill join() {
		Fills.Fill fill = this.fill;
		if (fill == null) {
			fill = this.store.fills().join(this.key, this.store.log().position(), this.caller, null);
			this.fill = fill;
		}
		return fill;
	}

	/**
	 * Return this object as the store's loader, so that a hit allocates nothing else.
	 * @param transaction the start of the caller's transaction
	 */
	@SuppressWarnings("unchecked")
	<T> Callable<T> calling(Callable<T> loader, @Nullable ValueOrigin transaction) {
		this.loader = loader;
		this.transaction = transaction;
		return (Callable<T>) this;
	}

	@Override
	public @Nullable Object call() throws Exception {
		begin((this.transaction != null) ? this.transaction : this.store.log().transactions().ofThisThread());
		this.value = keep(Objects.requireNonNull(this.loader).call());
		return this.value;
	}

	/**
	 * Return what the loader has returned.
	 */
	@Nullable Object value() {
		return this.value;
	}

	/**
	 * The loader is about to be called.
	 * @param transaction the start of the transaction whose rows it reads
	 */
	void begin(@Nullable ValueOrigin transaction) {
		beginToStore(ValueOrigin.at(this.store.log().position()).and(transaction), Mark.NO_VALUE);
		this.store.noteLoad(this.key, () -> true);
	}

	/**
	 * The caller is about to store a value, unless there is one.
	 * @param value tests whether a digest is that of the value
	 */
	void beginToStore(@Nullable ValueOrigin origin, Predicate<String> value) {
		this.loaded = true;
		Fills.Fill fill = enter();
		if (this.store.marks().outdates(this.key, origin, value)) {
			this.late = origin;
			fill.startLate();
		}
	}

	/**
	 * The store may call its own loader, which nothing shows.
	 */
	void beginUnseen() {
		enter();
		this.store.noteLoad(this.key, () -> !this.store.memory().contains(this.key));
	}

	private Fills.Fill enter() {
		Fills.Fill fill = join();
		if (!this.nonBlocking) {
			fill.setBlocking();
		}
		return fill;
	}

	/**
	 * Leave the loaded value to its transaction, if the store will not keep it.
	 */
	<T extends @Nullable Object> T keep(T value) {
		if (this.late != null) {
			this.store.keep(this.key, value, this.late);
		}
		return value;
	}

	boolean hasLoaded() {
		return this.loaded;
	}

	/**
	 * Return whether the result may be returned. If not, the read has to be repeated.
	 */
	boolean isValid() {
		return this.loaded || !overlapsALateStart();
	}

	/**
	 * Return whether some call may have stored an outdated value during this read.
	 */
	boolean overlapsALateStart() {
		return this.store.fills().lateStarts() != this.lateStarts;
	}

	@Override
	public void close() {
		Fills.Fill fill = this.fill;
		if (fill != null) {
			this.store.leave(this.key, fill, this.caller);
		}
	}

}
