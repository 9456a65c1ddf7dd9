package io.macula.gossip.test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.PriorityQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/**
 * A simulated clock that advances only on request, and a scheduler driven by it.
 * Thread-safe.
 */
final class MemoryTime implements TaskScheduler {

	private final Executor executor;

	private final PriorityQueue<Task> waiting = new PriorityQueue<>();

	private final Instant begin = Instant.now();

	private final long beginNanos = System.nanoTime();

	private volatile long nanos = this.beginNanos;

	MemoryTime(Executor executor) {
		this.executor = executor;
	}

	long nanoTime() {
		return this.nanos;
	}

	/**
	 * Advance the time by one step, or to the next scheduled task if that is sooner.
	 * @param step the maximum advance, in nanoseconds
	 */
	void advance(long step) {
		synchronized (this.waiting) {
			long end = this.nanos + step;
			Task next = this.waiting.peek();
			this.nanos = (next != null && next.at - end < 0) ? Math.max(this.nanos, next.at) : end;
		}
	}

	/**
	 * Submit the tasks that are due to the executor.
	 */
	void runDue() {
		synchronized (this.waiting) {
			for (Task next = this.waiting.peek(); next != null
					&& next.at - this.nanos <= 0; next = this.waiting.peek()) {
				this.waiting.remove();
				this.executor.execute(next);
			}
		}
	}

	@Override
	public Clock getClock() {
		InstantSource simulated = () -> this.begin.plusNanos(this.nanos - this.beginNanos);
		return simulated.withZone(ZoneOffset.UTC);
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
		Task scheduled;
		synchronized (this.waiting) {
			Duration delay = Duration.between(getClock().instant(), startTime);
			scheduled = new Task(task, this.nanos + Math.max(0, delay.toNanos()));
			this.waiting.add(scheduled);
		}
		runDue();
		return scheduled;
	}

	@Override
	public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		throw new UnsupportedOperationException("Only one-shot tasks are supported");
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant startTime, Duration period) {
		throw new UnsupportedOperationException("Only one-shot tasks are supported");
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
		throw new UnsupportedOperationException("Only one-shot tasks are supported");
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant startTime, Duration delay) {
		throw new UnsupportedOperationException("Only one-shot tasks are supported");
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
		throw new UnsupportedOperationException("Only one-shot tasks are supported");
	}

	/**
	 * A task and when it is due.
	 */
	private final class Task extends FutureTask<@Nullable Void> implements ScheduledFuture<@Nullable Void> {

		private final long at;

		private Task(Runnable task, long at) {
			super(task, null);
			this.at = at;
		}

		@Override
		public long getDelay(TimeUnit unit) {
			return unit.convert(this.at - MemoryTime.this.nanos, TimeUnit.NANOSECONDS);
		}

		@Override
		public int compareTo(Delayed other) {
			return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
		}

	}

}
