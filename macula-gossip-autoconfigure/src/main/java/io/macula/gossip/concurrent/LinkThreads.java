package io.macula.gossip.concurrent;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Creates the daemon threads of a node, each named after its purpose.
 */
public final class LinkThreads {

	private static final Log logger = LogFactory.getLog(LinkThreads.class);

	private static final int IDLE_SECONDS = 5;

	private final ThreadFactory factory;

	public LinkThreads(ThreadFactory factory) {
		this.factory = factory;
	}

	public Thread create(String name, Runnable task) {
		Thread thread = this.factory.newThread(ThreadFaults.recordingErrors(task));
		thread.setName(name);
		if (!thread.isDaemon()) {
			thread.setDaemon(true);
		}
		return thread;
	}

	public void start(String name, Runnable task) {
		create(name, task).start();
	}

	/**
	 * Start a thread with a clean-up action that always runs.
	 * @param name the thread name
	 * @param task the task
	 * @param cleanup the clean-up, which runs however the task ends and is retried if
	 * memory runs out
	 */
	public void start(String name, Runnable task, Runnable cleanup) {
		start(name, () -> {
			try {
				task.run();
			}
			finally {
				ThreadFaults.runUntilDone(cleanup);
			}
		});
	}

	/**
	 * Create a pool without a queue, whose idle threads exit.
	 * @param name the name of each thread
	 * @param maxThreads the maximum number of threads; further tasks are rejected
	 */
	public ThreadPoolExecutor pool(String name, int maxThreads) {
		return new ThreadPoolExecutor(0, maxThreads, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
				(task) -> create(name, task));
	}

	/**
	 * Create a single-threaded timer. Task failures are logged, because no caller checks
	 * the futures.
	 * @param name the name of the thread
	 */
	public ScheduledThreadPoolExecutor timer(String name) {
		ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, (task) -> create(name, task)) {

			@Override
			public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
				return super.schedule(() -> runLoggingFailure(name, task), delay, unit);
			}

		};
		timer.setRemoveOnCancelPolicy(true);
		return timer;
	}

	private static void runLoggingFailure(String name, Runnable task) {
		try {
			task.run();
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.recordIfError(ex);
			log(name, ex);
		}
	}

	private static void log(String name, Throwable failure) {
		try {
			logger.error("A task of '%s' failed".formatted(name), failure);
		}
		catch (RuntimeException | Error ex) {
			// The same fault may break logging, and this thread must survive
		}
	}

}
