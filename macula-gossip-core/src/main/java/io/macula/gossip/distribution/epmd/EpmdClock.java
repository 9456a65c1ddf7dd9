package io.macula.gossip.distribution.epmd;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The registrar's time source, which tests replace to avoid waiting.
 */
class EpmdClock {

	/**
	 * Return the monotonic time.
	 * @return nanoseconds since an arbitrary origin
	 */
	long nanoTime() {
		return System.nanoTime();
	}

	/**
	 * Block until the duration has passed or the latch is released.
	 * @param duration the maximum time to wait
	 * @param closing ends the wait early when it reaches zero
	 * @throws InterruptedException if the thread is interrupted
	 */
	void pause(Duration duration, CountDownLatch closing) throws InterruptedException {
		closing.await(duration.toNanos(), TimeUnit.NANOSECONDS);
	}

}
