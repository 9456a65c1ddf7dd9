package io.macula.gossip.broadcast.channel;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.concurrent.OwnedThreads;
import org.jspecify.annotations.Nullable;

/**
 * The timer that sends one channel's delayed batches. All outboxes share its thread, so
 * it runs no application code. Thread-safe.
 */
public class ChannelTimer {

	private final OwnedThreads threads = new OwnedThreads();

	private final ScheduledThreadPoolExecutor timer;

	private final Set<Future<?>> retries = ConcurrentHashMap.newKeySet();

	public ChannelTimer(Channel channel) {
		this.timer = this.threads.timer("gossip-broadcast-" + channel.label() + "-timer-");
	}

	public Executor thread() {
		return this.timer;
	}

	/**
	 * Run a task after a delay.
	 * @return {@code false} if this timer is closed, or its thread has yet to start
	 */
	public boolean schedule(Runnable task, long nanos) {
		return submit(task, nanos) != null;
	}

	/**
	 * Like {@link #schedule}, for a task that {@link #close()} drops.
	 */
	public void scheduleRetry(Runnable task, long nanos) {
		this.retries.removeIf(Future::isDone);
		Future<?> retry = submit(task, nanos);
		if (retry != null) {
			this.retries.add(retry);
		}
	}

	/**
	 * A task for which the thread fails to start stays queued for it.
	 */
	private @Nullable Future<?> submit(Runnable task, long nanos) {
		try {
			return this.timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
		}
		catch (RejectedExecutionException | OutOfMemoryError ex) {
			return null;
		}
	}

	/**
	 * Stop the thread. Scheduled tasks other than retries still run, so that every item
	 * gets an outcome.
	 */
	public void close() {
		this.timer.shutdown();
		this.retries.forEach((retry) -> retry.cancel(false));
		this.threads.awaitEnd();
	}

}
