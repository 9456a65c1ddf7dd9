package io.macula.gossip.cache.marks;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The keys of one store whose queued removal is unnecessary, because a reader has made it
 * early or a new value has replaced the entry. Without this, each reader would remove
 * what the previous one has loaded. Thread-safe.
 */
final class CleanedKeys {

	private static final int MAX_KEYS = 16_384;

	private final Map<Object, Cleaned> keys = new ConcurrentHashMap<>();

	boolean includes(Object key, long change) {
		Cleaned cleaned = this.keys.get(key);
		return cleaned != null && cleaned.position.get() >= change;
	}

	void add(Object key, long change) {
		of(key).position.accumulateAndGet(change, Math::max);
	}

	/**
	 * Make a removal once for a change, however many threads ask for it.
	 * @param mayWait tells whether this thread may wait for another one's removal
	 * @param removal returns whether it has removed the entry
	 */
	void clean(Object key, long change, BooleanSupplier mayWait, BooleanSupplier removal) {
		Cleaned cleaned = of(key);
		boolean locked = cleaned.lock.tryLock();
		if (!locked && mayWait.getAsBoolean()) {
			cleaned.lock.lock();
			locked = true;
		}
		try {
			if (cleaned.position.get() < change && removal.getAsBoolean()) {
				cleaned.position.accumulateAndGet(change, Math::max);
			}
		}
		finally {
			if (locked) {
				cleaned.lock.unlock();
			}
		}
	}

	private Cleaned of(Object key) {
		if (this.keys.size() >= MAX_KEYS) {
			this.keys.clear();
		}
		return this.keys.computeIfAbsent(key, (absent) -> new Cleaned());
	}

	/**
	 * The queued removals up to a position have been made.
	 */
	void forgetUpTo(long position) {
		if (!this.keys.isEmpty()) {
			this.keys.values().removeIf((key) -> key.position.get() <= position && !key.lock.isLocked());
		}
	}

	private static final class Cleaned {

		/** No monitor, which would pin a virtual thread during the removal. */
		private final ReentrantLock lock = new ReentrantLock();

		private final AtomicLong position = new AtomicLong();

	}

}
