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
 * Starts the threads of a node: daemons with names that tell what they are for.
 */
public final class LinkThreads {

	private static final Log logger = LogFactory.getLog(LinkThreads.class);

	private static final int IDLE_SECONDS = 5;

	private final ThreadFactory factory;

	public LinkThreads(ThreadFactory factory) {
		this.factory = factory;
	}

	public Thread create(String name, Runnable task) {
		Thread thread = this.factory.newThread(ThreadFaults.noting(task));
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
	 * Start a thread that leaves nothing undone.
	 * @param name its name
	 * @param task what it does
	 * @param end what it does then, however the task ended and however often there is no
	 * memory for it
	 */
	public void start(String name, Runnable task, Runnable end) {
		start(name, () -> {
			try {
				task.run();
			}
			finally {
				ThreadFaults.insist(end);
			}
		});
	}

	/**
	 * Make a pool in which no task waits for another, and threads without one end after a
	 * while.
	 * @param name the name of each thread
	 * @param most how many there may be; a task beyond is refused
	 */
	public ThreadPoolExecutor pool(String name, int most) {
		return new ThreadPoolExecutor(0, most, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
				(task) -> create(name, task));
	}

	/**
	 * Make a timer with one thread. What a task throws is logged, as nobody asks for its
	 * outcome.
	 * @param name the name of the thread
	 */
	public ScheduledThreadPoolExecutor timer(String name) {
		ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, (task) -> create(name, task)) {

			@Override
			public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
				return super.schedule(() -> runAndTell(name, task), delay, unit);
			}

		};
		timer.setRemoveOnCancelPolicy(true);
		return timer;
	}

	private static void runAndTell(String name, Runnable task) {
		try {
			task.run();
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.survived(ex);
			log(name, ex);
		}
	}

	private static void log(String name, Throwable failure) {
		try {
			logger.error("A task of '%s' failed".formatted(name), failure);
		}
		catch (RuntimeException | Error ex) {
			// What failed may fail the log too, and this thread must go on
		}
	}

}
