package io.macula.gossip.service.dispatch;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A lock that makes one handler process its messages sequentially, even while messages
 * from this node's previous links are still queued. Thread-safe.
 */
final class HandlerLock {

	/**
	 * Held by the thread that is running the handler. Replaced if that thread is stuck.
	 */
	private final AtomicReference<ReentrantLock> lock = new AtomicReference<>(new ReentrantLock(true));

	/**
	 * A progress counter, which shows that the holder is not stuck.
	 */
	private final AtomicLong progress = new AtomicLong();

	private final long stuckNanos;

	/**
	 * Create an unlocked lock.
	 * @param stuckNanos how long other threads wait for a single message, which may never
	 * complete, in nanoseconds
	 */
	HandlerLock(long stuckNanos) {
		this.stuckNanos = stuckNanos;
	}

	/**
	 * Acquire the lock, waiting for earlier threads as long as they make progress. An
	 * interrupt does not end the wait; the flag is restored on return.
	 * @param stuck called if the holder makes no progress and is no longer waited for
	 * @return the lock to pass to {@link #release}
	 */
	ReentrantLock acquire(Runnable stuck) {
		boolean interrupted = false;
		try {
			while (true) {
				ReentrantLock current = this.lock.get();
				long before = this.progress.get();
				try {
					if (current.tryLock(this.stuckNanos, TimeUnit.NANOSECONDS)) {
						if (current == this.lock.get()) {
							return current;
						}
						current.unlock();
					}
					else if (this.progress.get() == before
							&& this.lock.compareAndSet(current, new ReentrantLock(true))) {
						stuck.run();
					}
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/**
	 * Release the lock.
	 */
	void release(ReentrantLock acquired) {
		handled();
		acquired.unlock();
	}

	/**
	 * Record that a message has been handled.
	 */
	void handled() {
		this.progress.incrementAndGet();
	}

	/**
	 * Wait until the lock is free. Returns immediately if the calling thread holds it.
	 * @param nanos how long to wait, in nanoseconds
	 * @return whether the lock is free
	 */
	boolean awaitIdle(long nanos) throws InterruptedException {
		ReentrantLock current = this.lock.get();
		if (current.isHeldByCurrentThread()) {
			return false;
		}
		boolean ended = current.tryLock(nanos, TimeUnit.NANOSECONDS);
		if (ended) {
			current.unlock();
		}
		return ended;
	}

}
