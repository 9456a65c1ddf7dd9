package io.macula.gossip.leader.job;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a command-line application's JVM alive while it owes start-up tasks, because all
 * other threads of the starter are daemons. Thread-safe.
 */
final class KeepAlive {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private static final long POLL_MILLIS = 50;

	private static final long JUST_BEGUN_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final BooleanSupplier owing;

	private final CountDownLatch closed = new CountDownLatch(1);

	private @Nullable Thread thread;

	private volatile @Nullable Long begunAt;

	KeepAlive(BooleanSupplier owing) {
		this.owing = owing;
	}

	/**
	 * A start-up task may have been skipped.
	 */
	void check() {
		if (this.owing.getAsBoolean()) {
			start();
		}
	}

	private synchronized void start() {
		if (this.closed.getCount() > 0 && (this.thread == null || !this.thread.isAlive())) {
			Thread thread = new Thread(this::await, "gossip-leader-keep-alive");
			thread.setDaemon(false);
			try {
				thread.start();
				this.thread = thread;
			}
			catch (OutOfMemoryError ex) {
				logger.debug("Not keeping the JVM alive, because no thread can start", ex);
			}
		}
	}

	void taskBegun() {
		this.begunAt = System.nanoTime();
	}

	/**
	 * An application that exits while a task has been running for a while means to
	 * interrupt it.
	 */
	void awaitBeforeExit() {
		Long begunAt = this.begunAt;
		if (begunAt == null || System.nanoTime() - begunAt < JUST_BEGUN_NANOS) {
			await();
		}
	}

	/**
	 * Wait until nothing is owed, or the application stops.
	 */
	private void await() {
		try {
			boolean owes = this.owing.getAsBoolean();
			while (owes && !this.closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
				owes = this.owing.getAsBoolean();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	synchronized void close() {
		this.closed.countDown();
		try {
			if (this.thread != null) {
				this.thread.join(TimeUnit.SECONDS.toMillis(1));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
