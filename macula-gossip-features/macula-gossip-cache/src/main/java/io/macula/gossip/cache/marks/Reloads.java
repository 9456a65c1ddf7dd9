package io.macula.gossip.cache.marks;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

import org.jspecify.annotations.Nullable;

/**
 * Notices the loads of those keys of one store that a transaction has put. Until the
 * commit, such a load reads the old row, and stores it in place of the put. The watches
 * are held weakly, because a reactive method can be subscribed to again, and so has no
 * certain end. Thread-safe.
 */
public final class Reloads {

	private final Map<Watch, WeakReference<Watch>> watches = new WeakHashMap<>();

	private volatile boolean watching;

	Reloads() {
	}

	/**
	 * Watch a key.
	 * @param writer the thread of the transaction, unless that is reactive
	 */
	synchronized Watch watch(Object key, @Nullable Thread writer) {
		Watch watch = of(key);
		if (watch == null) {
			watch = new Watch(key);
			this.watches.put(watch, new WeakReference<>(watch));
			this.watching = true;
		}
		watch.writer = writer;
		watch.open++;
		return watch;
	}

	boolean isEmpty() {
		return !this.watching;
	}

	/**
	 * Return whether this thread's transaction has put a key after a position.
	 */
	boolean isPutByThisThread(Object key, long position) {
		Watch watch = of(key);
		return watch != null && watch.isOfThisThread() && watch.put > position;
	}

	@Nullable Watch of(Object key) {
		if (!this.watching) {
			return null;
		}
		synchronized (this) {
			WeakReference<Watch> watch = this.watches.get(new Watch(key));
			this.watching = !this.watches.isEmpty();
			return (watch != null) ? watch.get() : null;
		}
	}

	/**
	 * The positions of a key's latest put and load.
	 */
	public final class Watch {

		private final Object key;

		/** An earlier writer's put is outdated by this one's. */
		private volatile @Nullable Thread writer;

		/** Guarded by the outer object. */
		private int open;

		private volatile long put;

		private long load = -1;

		private Watch(Object key) {
			this.key = key;
		}

		boolean isOfThisThread() {
			return this.writer == Thread.currentThread();
		}

		synchronized void put(long position) {
			this.put = Math.max(this.put, position);
		}

		synchronized void load(long position) {
			this.load = Math.max(this.load, position);
		}

		/**
		 * Return whether a load has come after a position, and after the latest put.
		 */
		public synchronized boolean isReloadedSince(long position) {
			return this.load >= Math.max(this.put, position);
		}

		/**
		 * One of the puts has been committed for good.
		 */
		public void end() {
			synchronized (Reloads.this) {
				if (--this.open == 0) {
					Reloads.this.watches.remove(this);
					Reloads.this.watching = !Reloads.this.watches.isEmpty();
				}
			}
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Watch watch && this.key.equals(watch.key);
		}

		@Override
		public int hashCode() {
			return this.key.hashCode();
		}

	}

}
