package io.macula.gossip.cache.marks;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.macula.gossip.broadcast.order.Transactions;

/**
 * Clears a write-through store again if a clear has overlapped a write's transaction. The
 * first clear drops the new entry before the commit, so another thread can load the old
 * row. Thread-safe.
 */
final class WriteThroughClears {

	private final AtomicLong started = new AtomicLong();

	private final AtomicLong finished = new AtomicLong();

	/**
	 * Make a change that calls the writer.
	 * @param clearAgain runs when the transaction ends, if a clear has overlapped it
	 */
	<T> T write(Supplier<T> change, Runnable clearAgain) {
		long finished = this.finished.get();
		try {
			return change.get();
		}
		finally {
			Transactions.afterCompletion(() -> {
				if (this.started.get() != finished) {
					clearAgain.run();
				}
			});
		}
	}

	void clear(Runnable clear) {
		this.started.incrementAndGet();
		try {
			clear.run();
		}
		finally {
			this.finished.incrementAndGet();
		}
	}

}
