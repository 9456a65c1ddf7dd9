package io.macula.gossip.cache.marks;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

import org.jspecify.annotations.Nullable;

/**
 * Notices the loads of those keys of one store that a transaction has put. Until the
 * commit, such a load reads the old row, and stores it in place of the put. A key is
 * watched as long as somebody holds its {@link Watch}, so a transaction that never
 * reports its end leaks nothing. Thread-safe.
 */
public final class Reloads {

	private final Map<Watch, WeakReference<Watch>> watches = new WeakHashMap<>();

	private volatile boolean watching;

	Reloads() {
	}

	synchronized Watch watch(Object key) {
		Watch watch = of(key);
		if (watch == null) {
			watch = new Watch(key);
			this.watches.put(watch, new WeakReference<>(watch));
			this.watching = true;
		}
		return watch;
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
	public static final class Watch {

		private final Object key;

		private long put;

		private long load = -1;

		private Watch(Object key) {
			this.key = key;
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
