package io.macula.gossip.broadcast;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.concurrent.OwnedThreads;
import org.jspecify.annotations.Nullable;

/**
 * Completes the futures that publishers hold, which runs their callbacks. One thread does
 * that in order. Threads are added only while a task has to wait, so a burst starts none
 * and a blocked callback holds up no other. Thread-safe.
 */
final class CallbackQueue implements Executor {

	private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/**
	 * The JVM prints each failure to start a thread.
	 */
	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final int MAX_THREADS = 1024;

	private final OwnedThreads threads = new OwnedThreads();

	private final ExecutorService firstThread;

	private final Executor first;

	private final ExecutorService others;

	private final ChannelTimer timer;

	private final Statistics statistics;

	private final Deque<Task> queue = new ArrayDeque<>();

	private int workers;

	private boolean watched;

	private long retryAt = System.nanoTime();

	/**
	 * Create a queue without starting its thread.
	 * @param retrying makes an executor's tasks wait if its thread cannot start
	 */
	CallbackQueue(Channel channel, ChannelTimer timer, UnaryOperator<Executor> retrying, Statistics statistics) {
		String name = "gossip-broadcast-" + channel.label() + "-callback";
		this.firstThread = this.threads.single(name);
		this.first = retrying.apply(this.firstThread);
		this.others = this.threads.elastic(name + "-");
		this.timer = timer;
		this.statistics = statistics;
	}

	Executor thread() {
		return this.firstThread;
	}

	@Override
	public void execute(Runnable action) {
		boolean first;
		synchronized (this) {
			this.queue.add(new Task(action, System.nanoTime()));
			first = this.workers == 0;
			this.workers += first ? 1 : 0;
			if (this.queue.size() > 1 || !first) {
				watch();
			}
		}
		if (first) {
			startWorker(this.first);
		}
	}

	private synchronized void watch() {
		if (!this.watched) {
			this.timer.schedule(this::addWorkers, MAX_WAIT_NANOS);
			this.watched = true;
		}
	}

	/**
	 * Double the threads if the oldest task has waited too long.
	 */
	private void addWorkers() {
		int added = 0;
		boolean idle;
		synchronized (this) {
			this.watched = false;
			idle = this.workers == 0;
			Task oldest = this.queue.peek();
			if (oldest == null) {
				return;
			}
			long now = System.nanoTime();
			if (now - oldest.queuedAt() >= MAX_WAIT_NANOS && now - this.retryAt >= 0) {
				added = Math.min(Math.min(Math.max(1, this.workers), this.queue.size()), MAX_THREADS - this.workers);
				this.workers += added;
			}
			if (this.workers == MAX_THREADS) {
				this.statistics.warn("callbacks", "",
						"%d callbacks of published events are blocked, and delay the others. Use the Async methods of CompletableFuture with an executor."
							.formatted(MAX_THREADS));
			}
			watch();
		}
		for (; added > 0; added--) {
			startWorker(idle ? this.first : this.others);
		}
	}

	private void startWorker(Executor executor) {
		try {
			executor.execute(this::work);
		}
		catch (RejectedExecutionException ex) {
			// After shutdown, every future still completes
			work();
		}
		catch (OutOfMemoryError ex) {
			synchronized (this) {
				this.workers--;
				this.retryAt = System.nanoTime() + RETRY_NANOS;
				// The others may have ended meanwhile
				watch();
				notifyAll();
			}
			this.statistics.warn("threads", "",
					"Callbacks of published events wait behind one that blocks, because no thread can start. Look for a thread leak, or raise the process's limit on threads.");
		}
	}

	private void work() {
		for (Task task = next(); task != null; task = next()) {
			task.action().run();
		}
	}

	private synchronized @Nullable Task next() {
		Task task = this.queue.poll();
		if (task == null) {
			this.workers--;
			notifyAll();
		}
		return task;
	}

	synchronized void awaitIdle(long deadline) throws InterruptedException {
		while ((this.workers > 0 || !this.queue.isEmpty()) && !this.threads.includesCurrent()
				&& deadline - System.nanoTime() > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
	}

	void close() {
		this.firstThread.shutdown();
		this.others.shutdown();
		this.threads.awaitEnd();
	}

	private record Task(Runnable action, long queuedAt) {
	}

}
