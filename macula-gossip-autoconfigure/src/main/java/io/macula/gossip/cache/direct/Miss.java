package io.macula.gossip.cache.direct;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.macula.gossip.cache.marks.ValueOrigin;
import org.jspecify.annotations.Nullable;

/**
 * A direct read that found no entry, and so explains a later put as a fill. Its thread
 * may also store the loaded object under other keys, before or after the key itself. Only
 * that thread changes it.
 */
final class Miss {

	/**
	 * The puts that belong to one load, or to overlapping ones, come within this time.
	 */
	static final long OVERLAP_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** An older miss was not followed by a load. */
	private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

	private static final int MAX_EARLY_PUTS = 8;

	private final Object key;

	private final ValueOrigin origin;

	private final long thread = Thread.currentThread().getId();

	private final long time = System.nanoTime();

	private List<EarlyPut> earlyPuts = List.of();

	private @Nullable WeakReference<@Nullable Object> value;

	private long filledAt;

	Miss(Object key, ValueOrigin origin) {
		this.key = key;
		this.origin = origin;
	}

	Object key() {
		return this.key;
	}

	ValueOrigin origin() {
		return this.origin;
	}

	long thread() {
		return this.thread;
	}

	boolean isOfThisThread() {
		return this.thread == Thread.currentThread().getId();
	}

	boolean isOld(long now) {
		return now - this.time > MAX_AGE_NANOS;
	}

	boolean isUnfilled(Object key) {
		return this.value == null && this.key.equals(key);
	}

	/**
	 * Fill this miss.
	 * @return the earlier puts that were part of the fill
	 */
	List<EarlyPut> fill(@Nullable Object value) {
		this.value = new WeakReference<>(value);
		this.filledAt = System.nanoTime();
		List<EarlyPut> same = this.earlyPuts.stream().filter((put) -> put.value().refersTo(value)).toList();
		this.earlyPuts = List.of();
		same.forEach((put) -> put.fill().set(true));
		return same;
	}

	/**
	 * Return whether a put stores the object that has just filled this miss, under
	 * another key.
	 */
	boolean isContinuedBy(Object key, @Nullable Object value) {
		return this.value != null && value != null && this.value.refersTo(value) && !this.key.equals(key)
				&& System.nanoTime() - this.filledAt < OVERLAP_NANOS;
	}

	/**
	 * Note a put under another key, which may turn out to be part of the fill.
	 * @param outdated whether that key has changed since this miss
	 * @return {@code null} if it cannot be
	 */
	@Nullable EarlyPut expect(Object key, @Nullable Object value, boolean outdated) {
		if (this.value != null || value == null || isOld(System.nanoTime())
				|| this.earlyPuts.size() == MAX_EARLY_PUTS) {
			return null;
		}
		EarlyPut put = new EarlyPut(key, new WeakReference<>(value), outdated, new AtomicBoolean());
		this.earlyPuts = Stream.concat(this.earlyPuts.stream(), Stream.of(put)).toList();
		return put;
	}

	/**
	 * A put under another key, before the fill.
	 *
	 * @param key its key
	 * @param value its value
	 * @param outdated whether the key had changed since the miss
	 * @param fill whether the same object has filled the miss since
	 */
	record EarlyPut(Object key, WeakReference<@Nullable Object> value, boolean outdated, AtomicBoolean fill) {
	}

}
