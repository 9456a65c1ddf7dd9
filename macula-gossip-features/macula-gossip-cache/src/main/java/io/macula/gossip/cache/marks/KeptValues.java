package io.macula.gossip.cache.marks;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.cache.key.Mark;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * The values that one transaction has loaded and may not share, because their keys have
 * changed since it began. It reads them here, instead of repeating each load.
 * Thread-safe.
 */
public final class KeptValues {

	private static final int MAX_VALUES = 10_000;

	/**
	 * How many transactions have a value, so that most reads need not look for theirs.
	 */
	private static final AtomicInteger holders = new AtomicInteger();

	private final Map<List<Object>, Kept> values = new HashMap<>();

	private boolean closed;

	static boolean exist() {
		return holders.get() > 0;
	}

	/**
	 * Keep a value until its key changes again, or the store would let it expire.
	 * @param position when its load began
	 */
	synchronized void put(Marks store, Object key, @Nullable Object value, long position, Duration timeToLive) {
		List<Object> entry = List.of(store, key);
		if (!this.closed && (this.values.size() < MAX_VALUES || this.values.containsKey(entry))) {
			holders.addAndGet(this.values.isEmpty() ? 1 : 0);
			this.values.put(entry,
					new Kept(new SimpleValueWrapper(value), position, System.nanoTime() + timeToLive.toNanos()));
		}
	}

	synchronized @Nullable ValueWrapper get(Marks store, Object key) {
		Kept kept = this.values.get(List.of(store, key));
		return (kept != null && kept.expiresAt() - System.nanoTime() > 0
				&& !store.outdates(key, ValueOrigin.at(kept.position()), Mark.NO_VALUE)) ? kept.value() : null;
	}

	public synchronized void close() {
		holders.addAndGet(this.values.isEmpty() ? 0 : -1);
		this.values.clear();
		this.closed = true;
	}

	private record Kept(ValueWrapper value, long position, long expiresAt) {
	}

}
