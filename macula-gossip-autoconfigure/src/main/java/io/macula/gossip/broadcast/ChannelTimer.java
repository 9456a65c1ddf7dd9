package io.macula.gossip.broadcast;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.concurrent.OwnedThreads;

/**
 * The timer that sends one channel's delayed batches. All outboxes share its thread, so
 * it runs no application code. Thread-safe.
 */
class ChannelTimer {

	private static final int CALLBACK_THREADS = 8;

	private final OwnedThreads timerThread = new OwnedThreads();

	private final OwnedThreads callbackThreads = new OwnedThreads();

	private final ScheduledThreadPoolExecutor timer;

	/**
	 * Its queue holds at most one task per node, because an outbox has one pending call.
	 */
	private final ThreadPoolExecutor callbacks;

	ChannelTimer(Channel channel) {
		String prefix = "gossip-broadcast-" + channel.label();
		this.timer = new ScheduledThreadPoolExecutor(1, this.timerThread.daemons(prefix + "-timer-"));
		this.timer.setKeepAliveTime(1, TimeUnit.MINUTES);
		this.timer.allowCoreThreadTimeOut(true);
		this.callbacks = new ThreadPoolExecutor(CALLBACK_THREADS, CALLBACK_THREADS, 1, TimeUnit.MINUTES,
				new LinkedBlockingQueue<>(), this.callbackThreads.daemons(prefix + "-callback-"),
				(task, executor) -> task.run());
		this.callbacks.allowCoreThreadTimeOut(true);
	}

	/**
	 * Run a task after a delay.
	 * @return {@code false} if this timer is closed
	 */
	boolean schedule(Runnable task, long nanos) {
		try {
			this.timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
			return true;
		}
		catch (RejectedExecutionException ex) {
			return false;
		}
	}

	/**
	 * Run a task that may call application code. It runs on the current thread, unless
	 * that is the timer's.
	 */
	void runCallback(Runnable task) {
		if (this.timerThread.includesCurrent()) {
			this.callbacks.execute(task);
		}
		else {
			task.run();
		}
	}

	/**
	 * Stop the threads. Scheduled tasks still run, so that every item gets an outcome.
	 */
	void close() {
		this.timer.shutdown();
		this.timerThread.awaitEnd();
		this.callbacks.shutdown();
		this.callbackThreads.awaitEnd();
	}

}
