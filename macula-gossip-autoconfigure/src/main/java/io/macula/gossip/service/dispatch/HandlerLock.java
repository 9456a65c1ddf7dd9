package io.macula.gossip.service.dispatch;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Has the messages of one handler handled one after the other, though former links of
 * this node may have brought some that still wait. Thread-safe.
 */
final class HandlerLock {

	/**
	 * Who has the turn holds it. One that is held by who is stuck is given up.
	 */
	private final AtomicReference<ReentrantLock> lock = new AtomicReference<>(new ReentrantLock(true));

	/**
	 * Counts what shows that who has the turn gets on.
	 */
	private final AtomicLong steps = new AtomicLong();

	private final long stuckNanos;

	/**
	 * Create a turn that nobody has.
	 * @param stuckNanos for how long others wait for one message, in nanoseconds: it may
	 * never end
	 */
	HandlerLock(long stuckNanos) {
		this.stuckNanos = stuckNanos;
	}

	/**
	 * Wait for those who came before, as long as they get on. An interrupt is kept for
	 * later.
	 * @param stuck called if one of them does not, and is waited for no more
	 * @return what to {@link #leave}
	 */
	ReentrantLock take(Runnable stuck) {
		boolean interrupted = false;
		try {
			while (true) {
				ReentrantLock current = this.lock.get();
				long before = this.steps.get();
				try {
					if (current.tryLock(this.stuckNanos, TimeUnit.NANOSECONDS)) {
						if (current == this.lock.get()) {
							return current;
						}
						current.unlock();
					}
					else if (this.steps.get() == before && this.lock.compareAndSet(current, new ReentrantLock(true))) {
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
	 * Leave the turn to the next.
	 */
	void leave(ReentrantLock taken) {
		handled();
		taken.unlock();
	}

	/**
	 * A message has been handled.
	 */
	void handled() {
		this.steps.incrementAndGet();
	}

	/**
	 * Wait until nobody has the turn. Does not wait for the thread that calls this.
	 * @param nanos how long to wait, in nanoseconds
	 * @return whether nobody has
	 */
	boolean awaitEnd(long nanos) throws InterruptedException {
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
