package io.macula.gossip.leader.task;

import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

/**
 * Passes a cancellation on to a task's late run. The scheduler's own future does not show
 * one once the task has run.
 *
 * @param target the scheduler's future
 * @param task the task
 */
record TaskFuture(ScheduledFuture<?> target, TrackedTask task) implements ScheduledFuture<@Nullable Object> {

	@Override
	public boolean cancel(boolean interrupt) {
		boolean cancelled = this.target.cancel(interrupt);
		this.task.cancel(interrupt);
		return cancelled;
	}

	@Override
	public long getDelay(TimeUnit unit) {
		return this.target.getDelay(unit);
	}

	@Override
	public int compareTo(Delayed other) {
		return this.target.compareTo((other instanceof TaskFuture future) ? future.target : other);
	}

	@Override
	public boolean isCancelled() {
		return this.target.isCancelled();
	}

	@Override
	public boolean isDone() {
		return this.target.isDone();
	}

	@Override
	public @Nullable Object get() throws InterruptedException, ExecutionException {
		return this.target.get();
	}

	@Override
	public @Nullable Object get(long timeout, TimeUnit unit)
			throws InterruptedException, ExecutionException, TimeoutException {
		return this.target.get(timeout, unit);
	}

}
