package io.macula.gossip.distribution.process;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;

/**
 * Runs the application's callbacks on call responses. A callback may block, even on the
 * response to another call, so callbacks are never queued: each gets its own thread, up
 * to a limit. Two reserve threads take over when none can start. Thread-safe.
 */
public final class CallbackExecutor {

	private final ThreadPoolExecutor pool;

	/**
	 * Its thread is started in advance, because none may be available when it is needed.
	 */
	private final ThreadPoolExecutor reserve;

	/**
	 * The same for the starter's own responses, which must not wait behind a callback of
	 * the application.
	 */
	private final ThreadPoolExecutor ownReserve;

	/**
	 * Create an executor without starting any thread.
	 * @param threads creates the threads
	 * @param name the thread name
	 * @param maxThreads the maximum number of threads, excluding the reserve threads
	 */
	public CallbackExecutor(OwnedThreads threads, String name, int maxThreads) {
		this.pool = threads.elastic(name, maxThreads);
		this.reserve = threads.single(name);
		this.ownReserve = threads.single(name);
	}

	/**
	 * Start the reserve threads.
	 */
	public void start() {
		OwnedThreads.keep(this.reserve);
		OwnedThreads.keep(this.ownReserve);
	}

	/**
	 * Run a task. If all threads are busy or no more can be created, run the fallback on
	 * the reserve thread instead. Once this executor is closed, the fallback runs on the
	 * calling thread.
	 * @param task the task
	 * @param fallback runs if the task is rejected
	 */
	void run(Runnable task, Runnable fallback) {
		run(task, fallback, this.reserve);
	}

	/**
	 * Run a task that calls none of the application's callbacks, on a reserve thread if
	 * no other is available.
	 * @param task the task
	 */
	void runOwn(Runnable task) {
		run(task, task, this.ownReserve);
	}

	private void run(Runnable task, Runnable fallback, Executor reserve) {
		try {
			this.pool.execute(task);
		}
		catch (RejectedExecutionException | Error ex) {
			ThreadFaults.recordIfError(ex);
			runIn(reserve, fallback);
		}
	}

	private static void runIn(Executor reserve, Runnable task) {
		try {
			reserve.execute(task);
		}
		catch (RejectedExecutionException ex) {
			task.run();
		}
	}

	/**
	 * Let the threads exit once their tasks are done.
	 */
	public void close() {
		this.pool.shutdown();
		this.reserve.shutdown();
		this.ownReserve.shutdown();
	}

}
