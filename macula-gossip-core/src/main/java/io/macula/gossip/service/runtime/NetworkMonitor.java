package io.macula.gossip.service.runtime;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import org.apache.commons.logging.Log;

/**
 * Polls the network interfaces for changes. It polls frequently while the network is not
 * as expected, immediately after a failed announcement, and rarely otherwise. It has its
 * own thread, because listing the interfaces is slow on some systems and a name change
 * closes links.
 */
final class NetworkMonitor implements Runnable {

	private static final Duration UNSETTLED_PERIOD = Duration.ofMillis(500);

	private static final int SETTLED_INTERVALS = 4;

	private static final Duration LONGEST_SETTLED_PERIOD = Duration.ofSeconds(10);

	private final Duration settledPeriod;

	private final BooleanSupplier poll;

	private final Log logger;

	private final Semaphore wakeUps = new Semaphore(0);

	private final Thread thread;

	private volatile boolean closed;

	/**
	 * Create a monitor.
	 * @param interval time between two announcements
	 * @param poll polls the network, and returns whether it is as expected
	 * @param logger logs failures
	 * @param threadName name of the thread
	 */
	NetworkMonitor(Duration interval, BooleanSupplier poll, Log logger, String threadName) {
		Duration period = interval.multipliedBy(SETTLED_INTERVALS);
		period = (period.compareTo(UNSETTLED_PERIOD) > 0) ? period : UNSETTLED_PERIOD;
		this.settledPeriod = (period.compareTo(LONGEST_SETTLED_PERIOD) < 0) ? period : LONGEST_SETTLED_PERIOD;
		this.poll = poll;
		this.logger = logger;
		this.thread = OwnedThreads.platformDaemon(threadName, this);
	}

	Thread thread() {
		return this.thread;
	}

	void start() {
		this.thread.start();
	}

	/**
	 * Poll immediately.
	 */
	void wakeUp() {
		this.wakeUps.release();
	}

	/**
	 * Stop polling. A poll in progress runs to completion.
	 */
	void close() {
		this.closed = true;
		wakeUp();
	}

	@Override
	public void run() {
		Duration period = this.settledPeriod;
		while (!this.closed) {
			try {
				this.wakeUps.tryAcquire(period.toNanos(), TimeUnit.NANOSECONDS);
				this.wakeUps.drainPermits();
				if (this.closed) {
					return;
				}
				period = UNSETTLED_PERIOD;
				if (poll()) {
					period = this.settledPeriod;
				}
			}
			catch (InterruptedException ex) {
				// Ignored: only close() ends this thread
			}
			catch (RuntimeException | Error ex) {
				log(ex);
			}
		}
	}

	private boolean poll() {
		return this.poll.getAsBoolean();
	}

	private void log(Throwable failure) {
		ThreadFaults.recordIfError(failure);
		try {
			this.logger.error("Failed to check the network interfaces for changes; continuing", failure);
		}
		catch (RuntimeException | Error ex) {
			// The same fault may break logging, and this thread must keep running
		}
	}

}
