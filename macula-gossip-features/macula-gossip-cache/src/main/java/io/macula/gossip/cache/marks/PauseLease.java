package io.macula.gossip.cache.marks;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import io.macula.gossip.feature.ClockReading;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this process has been paused for so long that the other instances may have
 * declared it down, and made changes without it. A timer renews the lease, and each read
 * checks it, because a waiting request can run before the timer does. Thread-safe.
 */
public final class PauseLease {

	private final ReentrantLock clearing = new ReentrantLock();

	private volatile @Nullable ClockReading renewedAt;

	private volatile long limitMillis;

	private volatile Runnable clearAll = () -> {
	};

	/**
	 * Set what a pause means.
	 * @param limit the longest pause that takes no node down
	 * @param clearAll marks all caches as cleared, without waiting for a load
	 */
	public void configure(Duration limit, Runnable clearAll) {
		this.limitMillis = limit.toMillis();
		this.clearAll = clearAll;
	}

	/**
	 * Renew the lease, unless it has expired.
	 * @param needed whether there is another instance
	 * @return {@code false} if {@link #check()} has to be called first
	 */
	public boolean renew(boolean needed) {
		// Read first, because the process can pause here too
		ClockReading now = ClockReading.now();
		if (hasExpired()) {
			return false;
		}
		this.renewedAt = needed ? now : null;
		return true;
	}

	/**
	 * Mark all caches as cleared if the lease has expired.
	 */
	public void check() {
		if (hasExpired() && !this.clearing.isHeldByCurrentThread()) {
			clearOnce();
		}
	}

	private void clearOnce() {
		this.clearing.lock();
		try {
			ClockReading now = ClockReading.now();
			if (hasExpired()) {
				this.clearAll.run();
				this.renewedAt = now;
			}
		}
		finally {
			this.clearing.unlock();
		}
	}

	/**
	 * Nothing renews the lease from now on.
	 */
	public void end() {
		this.limitMillis = Long.MAX_VALUE;
	}

	private boolean hasExpired() {
		ClockReading renewedAt = this.renewedAt;
		// A cache hit reads only one clock
		return renewedAt != null && Math.abs(System.currentTimeMillis() - renewedAt.millis()) > this.limitMillis
				&& renewedAt.nanosUntil(ClockReading.now()) > TimeUnit.MILLISECONDS.toNanos(this.limitMillis);
	}

}
