package io.macula.gossip.cache.marks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import io.macula.gossip.cache.key.Mark;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the calls that are loading or storing a value in one store. The calls for one
 * key are the members of a {@link Fill}. If the key changes meanwhile, the fill is
 * outdated: later readers ignore its value, and the last member to leave removes the
 * entry. Thread-safe.
 */
final class Fills {

	private final Map<Object, Fill> fills = new ConcurrentHashMap<>();

	/**
	 * How many calls have joined a fill. The map's size is no substitute, because it can
	 * be 0 during an insertion.
	 */
	private final AtomicLong joined = new AtomicLong();

	private final AtomicLong left = new AtomicLong();

	private final AtomicLong lateStarts = new AtomicLong();

	private final Marks marks;

	Fills(Marks marks) {
		this.marks = marks;
	}

	boolean isEmpty() {
		return holdsWithoutAFill(() -> true);
	}

	/**
	 * Return whether a condition holds, and no fill was in progress during the test.
	 */
	boolean holdsWithoutAFill(BooleanSupplier condition) {
		long left = this.left.get();
		return condition.getAsBoolean() && this.joined.get() == left;
	}

	@Nullable Fill of(Object key) {
		return isEmpty() ? null : this.fills.get(key);
	}

	/**
	 * Return the number of late starts so far. A reader that has found no outdated fill
	 * can still get such a value, so it compares this number before and after.
	 */
	long lateStarts() {
		return this.lateStarts.get();
	}

	/**
	 * Return whether this thread is in a loader, and so may hold one of the store's
	 * locks.
	 */
	boolean includesCurrentThread() {
		return this.fills.values().stream().anyMatch(Fill::includesCurrentThread);
	}

	/**
	 * Join the fill of a key.
	 * @param since a change after this position outdates the fill
	 * @param member the thread that makes the call
	 * @param digest that of the value which it stores, if known
	 */
	Fill join(Object key, long since, Thread member, @Nullable String digest) {
		this.joined.incrementAndGet();
		while (true) {
			Fill fill = this.fills.computeIfAbsent(key, (absent) -> new Fill(key, since, digest));
			if (fill.add(since, member, digest)) {
				return fill;
			}
		}
	}

	List<Fill> outdated() {
		return this.fills.values().stream().filter(Fill::isOutdated).toList();
	}

	/**
	 * Leave the removal of a key to its fill, because removing it here would wait for the
	 * load.
	 * @return {@code false} if the key has no fill
	 */
	boolean handOver(Object key) {
		Fill fill = of(key);
		return fill != null && fill.outdate();
	}

	/**
	 * The calls that may be storing a value for one key.
	 */
	final class Fill {

		private final Object key;

		private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

		private final List<Thread> members = new ArrayList<>(2);

		private volatile long since;

		private volatile boolean outdated;

		private volatile boolean overdue;

		private volatile boolean blocking;

		/** Changes whenever the last member has to check the fill again. */
		private int version;

		/** The digest of every member's value. A put of that value outdates none. */
		private volatile @Nullable String digest;

		private boolean closed;

		private Fill(Object key, long since, @Nullable String digest) {
			this.digest = digest;
			this.key = key;
			this.since = since;
		}

		private synchronized boolean add(long since, Thread member, @Nullable String digest) {
			if (!this.closed) {
				this.digest = Objects.equals(this.digest, digest) ? digest : null;
				this.since = Math.min(this.since, since);
				this.members.add(member);
				this.version++;
			}
			return !this.closed;
		}

		private synchronized boolean outdate() {
			this.outdated = true;
			this.version++;
			return !this.closed;
		}

		private synchronized boolean includesCurrentThread() {
			return this.members.contains(Thread.currentThread());
		}

		/**
		 * A member is about to store a value that is already outdated.
		 */
		synchronized void startLate() {
			outdate();
			Fills.this.lateStarts.incrementAndGet();
		}

		/**
		 * Note that a member runs a loader, so that waiting for this fill can take long.
		 */
		void setBlocking() {
			this.blocking = true;
		}

		boolean isBlocking() {
			return this.blocking;
		}

		boolean isOutdated() {
			return isOutdatedFor(Long.MAX_VALUE);
		}

		/**
		 * Return whether a reader must not take this fill's value. It may take that of a
		 * fill which began after it.
		 * @param began the position at which the reader began
		 */
		boolean isOutdatedFor(long began) {
			long since = this.since;
			return this.outdated || (since < began && Fills.this.marks.changedSince(since, this.key, Mark.NO_THREAD,
					(put) -> put.equals(this.digest)));
		}

		void awaitEnd() {
			this.ended.join();
		}

		/**
		 * Wait for a limited time, unless this fill has missed a deadline before.
		 * @return whether it has ended
		 */
		boolean awaitEnd(long deadline) throws InterruptedException {
			try {
				return this.ended.get(this.overdue ? 0 : deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
			}
			catch (ExecutionException | TimeoutException ex) {
				this.overdue = true;
				return false;
			}
		}

		/**
		 * Leave this fill.
		 * @param removal removes the key's entry, and does not throw
		 */
		void leave(Thread member, Runnable removal) {
			for (int checked = -1;;) {
				synchronized (this) {
					if (this.members.size() > 1) {
						this.members.remove(member);
						Fills.this.left.incrementAndGet();
						return;
					}
					if (checked == this.version) {
						this.closed = true;
						// By identity, because the application may have changed its key
						if (!Fills.this.fills.remove(this.key, this)) {
							Fills.this.fills.values().remove(this);
						}
						break;
					}
					checked = this.version;
				}
				if (isOutdated()) {
					removal.run();
				}
			}
			Fills.this.left.incrementAndGet();
			this.ended.complete(true);
		}

	}

}
