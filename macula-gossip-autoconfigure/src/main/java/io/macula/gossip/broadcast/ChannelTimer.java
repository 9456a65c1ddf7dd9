package io.macula.gossip.broadcast;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;

/**
 * The timer that sends one channel's delayed batches. All outboxes share its thread, so
 * it runs no application code. Thread-safe.
 */
class ChannelTimer {

	private final OwnedThreads timerThread;

	private final ScheduledThreadPoolExecutor timer;

	private final Set<Future<?>> retries = ConcurrentHashMap.newKeySet();

	ChannelTimer(Channel channel) {
		this(channel, new OwnedThreads());
	}

	ChannelTimer(Channel channel, OwnedThreads timerThread) {
		this.timerThread = timerThread;
		this.timer = timerThread.timer("gossip-broadcast-" + channel.label() + "-timer-");
	}

	/**
	 * Run a task after a delay.
	 * @return {@code false} if this timer is closed or has failed
	 */
	boolean schedule(Runnable task, long nanos) {
		try {
			submit(task, nanos);
			return true;
		}
		catch (RejectedExecutionException | Error ex) {
			return false;
		}
	}

	/**
	 * Run a task after a delay, or later if the thread cannot start. Does nothing if this
	 * timer is closed.
	 */
	void scheduleOrKeep(Runnable task, long nanos) {
		keep(task, (kept) -> submit(kept, nanos));
	}

	/**
	 * Like {@link #scheduleOrKeep}, for a task that {@link #close()} drops.
	 */
	void scheduleRetry(Runnable task, long nanos) {
		keep(task, (kept) -> {
			this.retries.removeIf(Future::isDone);
			this.retries.add(submit(kept, nanos));
		});
	}

	/**
	 * One call at a time, or it could count on the thread that another is failing to
	 * start, and its task would wait until one can.
	 */
	private synchronized Future<?> submit(Runnable task, long nanos) {
		return this.timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
	}

	private static void keep(Runnable task, Executor scheduler) {
		try {
			new RetryingExecutor(scheduler).execute(task);
		}
		catch (RejectedExecutionException ex) {
			// The channel has been destroyed
		}
	}

	boolean isClosed() {
		return this.timer.isShutdown();
	}

	/**
	 * Stop the thread. Scheduled tasks other than retries still run, so that every item
	 * gets an outcome.
	 */
	void close() {
		this.timer.shutdown();
		this.retries.forEach((retry) -> retry.cancel(false));
		this.timerThread.awaitEnd();
	}

}
