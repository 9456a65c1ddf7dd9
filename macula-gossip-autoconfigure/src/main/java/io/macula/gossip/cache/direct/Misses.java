package io.macula.gossip.cache.direct;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.macula.gossip.cache.marks.ValueOrigin;
import org.jspecify.annotations.Nullable;

/**
 * The recent misses of direct reads in one store. They tell a put that fills a miss from
 * one that changes a value, and when the load of a fill began. Thread-safe.
 */
final class Misses {

	private static final int MAX_MISSES = 10_000;

	private static final int MAX_THREADS = 1024;

	/** The key of the latest miss is last. */
	private final Map<Object, KeyMisses> byKey = new LinkedHashMap<>();

	private final Map<Long, Miss> lastByThread = new LinkedHashMap<>();

	private int size;

	synchronized void add(Object key, ValueOrigin origin) {
		Miss miss = new Miss(key, origin);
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
	 * Return this thread's last miss.
	 */
	synchronized @Nullable Miss last() {
		return this.lastByThread.get(Thread.currentThread().getId());
	}

	/**
	 * This thread has changed the store, so its next put does not continue a load.
	 */
	synchronized void forgetLast() {
		this.lastByThread.remove(Thread.currentThread().getId());
	}

	/**
	 * Forget this thread's last miss, which it will not fill.
	 */
	synchronized void forget(Miss last) {
		forgetLast();
		KeyMisses misses = this.byKey.get(last.key());
		if (misses != null && misses.unfilled.remove(last)) {
			this.size--;
		}
	}

	/**
	 * Take the misses that a put may fill: those of this thread, or else the oldest.
	 * @return {@code null} if the key has no recent miss
	 */
	synchronized @Nullable Match take(Object key) {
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
	 * What the misses say about a put.
	 *
	 * @param origin when its load began, if it has one
	 * @param fill whether it fills a miss
	 */
	record Match(ValueOrigin origin, boolean fill) {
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
			return (now - this.doubtSince < Miss.OVERLAP_NANOS) ? this.doubt : null;
		}

		@Nullable Match take(long now) {
			this.unfilled.removeIf((miss) -> miss.isOld(now));
			long filledAt = Objects.requireNonNullElse(this.filledAt, now);
			this.filledAt = filledAt;
			boolean fill = !this.unfilled.isEmpty() && now - filledAt < Miss.OVERLAP_NANOS;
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
