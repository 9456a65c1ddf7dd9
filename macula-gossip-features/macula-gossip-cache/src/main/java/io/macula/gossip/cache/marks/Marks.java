package io.macula.gossip.cache.marks;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import io.macula.gossip.cache.key.KeyPattern;
import io.macula.gossip.cache.key.KeySearch;
import io.macula.gossip.cache.key.Mark;
import org.jspecify.annotations.Nullable;

/**
 * The marks of one store: the position of each key's latest change. Only two generations
 * of marks are kept, and a forgotten mark counts as a change of every key. Marks are
 * added under the lock of the {@link ChangeLog}, and read without a lock.
 */
final class Marks {

	private volatile Generation current = new Generation();

	private volatile Generation previous = new Generation();

	private volatile Mark cleared = Mark.NONE;

	/**
	 * Stands for the forgotten marks, and applies to every key.
	 */
	private volatile Mark forgotten;

	/**
	 * One mark that sums up the changes of all single keys. It replaces them when their
	 * generation is forgotten.
	 */
	private Mark anyKey;

	/**
	 * The position of the latest change of any key.
	 */
	private volatile long last;

	/**
	 * The position of the last change whose removal was queued.
	 */
	private volatile long queued;

	/** The queued removals up to this position have been made. */
	private final AtomicLong removed = new AtomicLong();

	Marks(long forgotten) {
		this.anyKey = Mark.NONE.then(forgotten, Mark.NO_THREAD, null);
		this.forgotten = this.anyKey;
		this.last = forgotten;
	}

	/**
	 * Mark a change.
	 * @param key the key, or {@code null} for all
	 * @param thread the id of the thread that makes it
	 * @param digest that of the value which it puts, if known
	 */
	void add(@Nullable Object key, long position, long thread, @Nullable String digest) {
		this.last = position;
		if (key == null) {
			this.cleared = this.cleared.then(position, thread, null);
		}
		else {
			addToGeneration(position, thread);
			this.current.keys.compute(key,
					(same, before) -> Objects.requireNonNullElse(before, Mark.NONE).then(position, thread, digest));
		}
	}

	/**
	 * Mark a change whose removal is queued.
	 * @param key the key, or {@code null} for all
	 */
	void queued(@Nullable KeyPattern key, long position, @Nullable String digest) {
		if (this.queued <= this.removed.get()) {
			// The local changes in between have made their own removals
			removedUpTo(position - 1);
		}
		if (key == null || key.isComplete()) {
			add((key != null) ? key.toKey() : null, position, Mark.NO_THREAD, digest);
		}
		else {
			this.last = position;
			addToGeneration(position, Mark.NO_THREAD);
			this.current.search.add(key, position, digest);
		}
		this.queued = position;
	}

	private void addToGeneration(long position, long thread) {
		this.anyKey = this.anyKey.then(position, thread, null);
		this.current.last = this.anyKey;
	}

	void removedUpTo(long position) {
		this.removed.accumulateAndGet(position, Math::max);
	}

	void forgetOldest() {
		if (this.previous.last != null || this.current.last != null) {
			this.forgotten = Objects.requireNonNullElse(this.previous.last, this.forgotten);
			this.previous = this.current;
			this.current = new Generation();
		}
	}

	/**
	 * Return the position of a key's change whose removal may still be queued, or else 0.
	 * @param value tests whether a digest is that of the key's entry
	 */
	long pending(Object key, Predicate<String> value) {
		long removed = this.removed.get();
		return (this.queued > removed && changedSince(removed, key, Mark.NO_THREAD, value))
				? latest(key, Mark.NO_THREAD, Mark.NO_VALUE) : 0;
	}

	boolean outdates(Object key, @Nullable ValueOrigin origin, Predicate<String> value) {
		return origin != null && (changedSince(origin.position(), key, origin.thread(), value)
				|| outdates(key, origin.transaction(), value));
	}

	/**
	 * Return whether a key has changed after a position.
	 * @param thread the id of a thread whose changes do not count
	 * @param value tests whether a put is of a value that does not count; asked last
	 */
	boolean changedSince(long position, Object key, long thread, Predicate<String> value) {
		return this.last > position && latest(key, thread, Mark.NO_VALUE) > position
				&& (value == Mark.NO_VALUE || latest(key, thread, value) > position);
	}

	private long latest(Object key, long thread, Predicate<String> value) {
		// In the opposite order of the writes in forgetOldest
		long latest = Math.max(this.current.latest(key, thread, value), this.previous.latest(key, thread, value));
		return Math.max(latest, Math.max(this.forgotten.seenBy(thread, value), this.cleared.seenBy(thread, value)));
	}

	private static final class Generation {

		private final Map<Object, Mark> keys = new ConcurrentHashMap<>();

		/** The received keys that cannot be rebuilt here. */
		private final KeySearch search = new KeySearch();

		private @Nullable Mark last;

		long latest(Object key, long thread, Predicate<String> value) {
			return Math.max(this.keys.getOrDefault(key, Mark.NONE).seenBy(thread, value),
					this.search.latest(key).seenBy(thread, value));
		}

	}

}
