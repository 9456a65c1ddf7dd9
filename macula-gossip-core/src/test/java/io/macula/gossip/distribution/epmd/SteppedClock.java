package io.macula.gossip.distribution.epmd;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A clock that the test controls. Time advances only through the test's calls, and
 * {@link #pause} blocks until the test calls {@link #step()}.
 */
final class SteppedClock extends EpmdClock {

	private final AtomicLong now = new AtomicLong();

	private final BlockingQueue<Duration> pauses = new LinkedBlockingQueue<>();

	private final Semaphore steps = new Semaphore(0);

	@Override
	public long nanoTime() {
		return this.now.get();
	}

	@Override
	public void pause(Duration duration, CountDownLatch closing) throws InterruptedException {
		this.pauses.add(duration);
		while (closing.getCount() > 0 && !this.steps.tryAcquire(10, TimeUnit.MILLISECONDS)) {
			// Wait until the test calls step() or the registrar closes
		}
		this.now.addAndGet(duration.toNanos());
	}

	void advance(Duration duration) {
		this.now.addAndGet(duration.toNanos());
	}

	/**
	 * Wait until the {@link EpmdRegistrar} calls {@link #pause}.
	 * @return the duration that was passed to {@code pause}, or zero if there is no such
	 * call within 10 seconds
	 */
	Duration nextPause() throws InterruptedException {
		Duration pause = this.pauses.poll(10, TimeUnit.SECONDS);
		return (pause != null) ? pause : Duration.ZERO;
	}

	boolean hasPaused() {
		return !this.pauses.isEmpty();
	}

	/**
	 * Let a blocked {@link #pause} call return. If no call is blocked, the next call
	 * returns immediately.
	 */
	void step() {
		this.steps.release();
	}

}
