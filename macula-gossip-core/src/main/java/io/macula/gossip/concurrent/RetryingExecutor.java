package io.macula.gossip.concurrent;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the tasks for which another executor cannot start a thread, and submits them
 * again in order until it can. Each runs at most once. The caller limits their number.
 * <p>
 * Only an executor that starts threads on demand needs this, such as another library's.
 * Thread-safe; that executor is never called under a lock of this class.
 */
public final class RetryingExecutor implements Executor {

	private static final Log logger = LogFactory.getLog(RetryingExecutor.class);

	/**
	 * The JVM prints each failure to start a thread.
	 */
	private static final Duration DELAY = Duration.ofMillis(200);

	private final Deque<Runnable> kept = new ArrayDeque<>();

	private final Executor executor;

	private final BiConsumer<Runnable, Duration> timer;

	/**
	 * Create an executor that retries on the JDK's timer.
	 */
	public RetryingExecutor(Executor executor) {
		this(executor,
				(task, delay) -> CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
					.execute(task));
	}

	/**
	 * Create an executor that retries on a given timer.
	 * @param timer runs a task after a delay, on a thread that exists
	 */
	public RetryingExecutor(Executor executor, BiConsumer<Runnable, Duration> timer) {
		this.executor = executor;
		this.timer = timer;
	}

	@Override
	public void execute(Runnable action) {
		// An executor can queue a task and still throw
		AtomicBoolean started = new AtomicBoolean();
		Runnable task = () -> {
			if (started.compareAndSet(false, true)) {
				action.run();
			}
		};
		synchronized (this) {
			if (!this.kept.isEmpty()) {
				this.kept.add(task);
				return;
			}
		}
		try {
			this.executor.execute(task);
		}
		catch (OutOfMemoryError ex) {
			if (keep(task)) {
				ThreadFaults.warnOfShortage(ex);
				retryLater();
			}
		}
	}

	/**
	 * Queue a task, and return whether it is the first.
	 */
	private synchronized boolean keep(Runnable task) {
		this.kept.add(task);
		return this.kept.size() == 1;
	}

	private void retryLater() {
		try {
			this.timer.accept(this::retry, DELAY);
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Not retrying the tasks that wait for a thread, because the timer has been shut down", ex);
		}
	}

	/**
	 * A task stays queued while it is submitted, so that no new one overtakes it.
	 */
	private void retry() {
		for (Runnable task = next(false); task != null; task = next(true)) {
			try {
				this.executor.execute(task);
			}
			catch (OutOfMemoryError ex) {
				retryLater();
				return;
			}
			catch (RejectedExecutionException ex) {
				logger.debug("Dropped a task that waited for a thread, because its executor has been shut down", ex);
			}
			catch (RuntimeException ex) {
				logger.error("Failed to submit a task that waited for a thread", ex);
			}
		}
	}

	private synchronized @Nullable Runnable next(boolean removeFirst) {
		if (removeFirst) {
			this.kept.remove();
		}
		return this.kept.peek();
	}

	public synchronized boolean hasKeptTasks() {
		return !this.kept.isEmpty();
	}

}
