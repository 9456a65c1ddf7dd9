package io.macula.gossip.leader.task;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/**
 * Submits a task's late run to its scheduler, and again if that has lost it, as when no
 * thread can start. Thread-safe.
 */
final class LateSubmission {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Supplier<@Nullable Future<?>> scheduler;

	private @Nullable Long submittedAt;

	private @Nullable Future<?> future;

	private boolean failed;

	private boolean warned;

	LateSubmission(Supplier<@Nullable Future<?>> scheduler) {
		this.scheduler = scheduler;
	}

	void submit(long now) {
		synchronized (this) {
			if (this.submittedAt != null && (now - this.submittedAt < RETRY_NANOS || !isLost())) {
				return;
			}
			this.submittedAt = now;
			this.future = null;
			this.failed = false;
		}
		try {
			submitted(this.scheduler.get());
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Not starting a late run, because its scheduler has refused it", ex);
			failed();
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			warn(ex);
			failed();
		}
	}

	private synchronized void submitted(@Nullable Future<?> future) {
		this.future = future;
	}

	private synchronized void failed() {
		this.failed = true;
	}

	/**
	 * A {@code SimpleAsyncTaskScheduler} starts its thread later, and only the future
	 * shows a failure.
	 */
	private boolean isLost() {
		try {
			if (this.future != null && this.future.isDone()) {
				this.future.get(0, TimeUnit.NANOSECONDS);
			}
		}
		catch (ExecutionException ex) {
			warn(NestedExceptionUtils.getMostSpecificCause(ex));
			return true;
		}
		catch (TimeoutException | RuntimeException ex) {
			// An application's own scheduler may implement only what Spring calls
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return this.failed;
	}

	private synchronized void warn(Throwable failure) {
		if (!this.warned) {
			this.warned = true;
			logger.warn("Failed to start a late run of a @LeaderOnly job (%s). It waits until its scheduler takes it."
				.formatted(failure));
		}
	}

	synchronized void started() {
		this.submittedAt = null;
	}

	void cancel(boolean interrupt) {
		Future<?> future;
		synchronized (this) {
			future = this.future;
		}
		if (future != null) {
			future.cancel(interrupt);
		}
	}

}
