package io.macula.gossip.cache.direct;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.cache.marks.ValueOrigin;
import org.jspecify.annotations.Nullable;

/**
 * The recent misses of direct reads in one store. A put that follows a miss of its key is
 * a load, which began with that miss. Thread-safe.
 */
final class Misses {

	/** The puts of overlapping loads come within this time. */
	private static final long OVERLAP_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** An older miss was not followed by a load, unless its own thread says so. */
	private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

	private static final int MAX_MISSES = 10_000;

	private static final int MAX_THREADS = 1024;

	/** The key of the latest miss is last. */
	private final Map<Object, KeyMisses> byKey = new LinkedHashMap<>();

	private final Map<Long, Miss> lastByThread = new LinkedHashMap<>();

	private int size;

	synchronized void add(Object key, ValueOrigin origin) {
		Miss miss = new Miss(key, origin, Thread.currentThread().getId(), System.nanoTime());
		KeyMisses misses = Objects.requireNonNullElseGet(this.byKey.remove(key), KeyMisses::new);
		this.byKey.put(key, misses);
		misses.unfilled.add(miss);
		misses.filledAt = null;
		this.size++;
		this.lastByThread.remove(miss.thread());
		this.lastByThread.put(miss.thread(), miss);
		forgetOldest();
	}

	private void forgetOldest() {
		long now = System.nanoTime();
		for (Iterator<KeyMisses> keys = this.byKey.values().iterator(); keys.hasNext();) {
			KeyMisses oldest = keys.next();
			while (!oldest.unfilled.isEmpty() && (this.size > MAX_MISSES || oldest.unfilled.element().isOld(now))) {
				oldest.unfilled.remove();
				this.size--;
			}
			if (!oldest.unfilled.isEmpty() || (oldest.doubt(now) != null && this.byKey.size() <= MAX_MISSES)) {
				break;
			}
			keys.remove();
		}
		if (this.lastByThread.size() > MAX_THREADS) {
			this.lastByThread.remove(this.lastByThread.keySet().iterator().next());
		}
	}

	/**
	 * This thread evicts a key, so its next put does not end an earlier load.
	 * @param key the key, or {@code null} for all
	 */
	synchronized void forgetOwn(@Nullable Object key) {
		Miss last = takeLast(key);
		KeyMisses misses = (last != null) ? this.byKey.get(last.key()) : null;
		if (misses != null && misses.unfilled.remove(last)) {
			this.size--;
		}
	}

	/**
	 * Take the misses that a put may follow: those of this thread, or else the oldest.
	 * @return {@code null} if the key has none
	 */
	synchronized @Nullable Match take(Object key) {
		Match match = takeRecent(key);
		// Another thread's put may have taken this thread's miss
		Miss last = takeLast(key);
		if (last == null) {
			return match;
		}
		return (match != null) ? new Match(last.origin().and(match.origin()), match.amongFirstPuts())
				: new Match(last.origin(), false);
	}

	private @Nullable Miss takeLast(@Nullable Object key) {
		long thread = Thread.currentThread().getId();
		Miss last = this.lastByThread.get(thread);
		return (last != null && (key == null || last.key().equals(key))) ? this.lastByThread.remove(thread) : null;
	}

	private @Nullable Match takeRecent(Object key) {
		KeyMisses misses = this.byKey.get(key);
		if (misses == null) {
			return null;
		}
		long now = System.nanoTime();
		int before = misses.unfilled.size();
		Match match = misses.take(now);
		this.size -= before - misses.unfilled.size();
		if (misses.unfilled.isEmpty() && misses.doubt(now) == null) {
			this.byKey.remove(key);
		}
		return match;
	}

	/**
	 * The load that a put ends.
	 *
	 * @param origin when it began
	 * @param amongFirstPuts whether the put is the first since a miss of its key, or
	 * within a second of that
	 */
	record Match(ValueOrigin origin, boolean amongFirstPuts) {
	}

	private record Miss(Object key, ValueOrigin origin, long thread, long time) {

		boolean isOfThisThread() {
			return this.thread == Thread.currentThread().getId();
		}

		boolean isOld(long now) {
			return now - this.time > MAX_AGE_NANOS;
		}

	}

	private static final class KeyMisses {

		private final Deque<Miss> unfilled = new ArrayDeque<>(2);

		/** When the key was first filled after its last miss. */
		private @Nullable Long filledAt;

		/**
		 * A miss that was taken without certainty. Loads end in any order, so a later put
		 * may be its fill.
		 */
		private @Nullable ValueOrigin doubt;

		private long doubtSince;

		@Nullable ValueOrigin doubt(long now) {
			return (now - this.doubtSince < OVERLAP_NANOS) ? this.doubt : null;
		}

		@Nullable Match take(long now) {
			this.unfilled.removeIf((miss) -> miss.isOld(now));
			long filledAt = Objects.requireNonNullElse(this.filledAt, now);
			this.filledAt = filledAt;
			boolean fill = !this.unfilled.isEmpty() && now - filledAt < OVERLAP_NANOS;
			List<Miss> own = this.unfilled.stream().filter(Miss::isOfThisThread).toList();
			this.unfilled.removeIf(Miss::isOfThisThread);
			if (own.size() == 1) {
				return new Match(own.get(0).origin(), fill);
			}
			Miss oldest = own.isEmpty() ? this.unfilled.poll() : own.get(0);
			if (oldest != null && doubt(now) == null) {
				if (own.isEmpty() && this.unfilled.isEmpty()) {
					return new Match(oldest.origin(), fill);
				}
				this.doubt = oldest.origin();
				this.doubtSince = now;
			}
			ValueOrigin origin = doubt(now);
			return (origin != null) ? new Match(origin, fill) : null;
		}

	}

}
