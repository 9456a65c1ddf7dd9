package io.macula.gossip.concurrent;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates pools of daemon threads that exit when idle. The application chooses the kind
 * of thread; virtual threads are supported.
 */
public final class DaemonThreads {

	private static final int IDLE_SECONDS = 5;

	private final OwnedThreads owned = new OwnedThreads();

	private final ThreadFactory factory;

	/**
	 * Create a pool factory.
	 * @param factory creates the threads, which this class then names
	 */
	public DaemonThreads(ThreadFactory factory) {
		this.factory = this.owned.tracking(factory);
	}

	/**
	 * Return the threads of all pools that were created here.
	 */
	public OwnedThreads owned() {
		return this.owned;
	}

	public ThreadPoolExecutor pool(String threadName, int threads, int capacity) {
		ThreadPoolExecutor executor = new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS,
				new LinkedBlockingQueue<>(capacity), (task) -> thread(threadName, task));
		executor.allowCoreThreadTimeOut(true);
		return executor;
	}

	/**
	 * Create an unbounded pool without a queue. The caller must limit the number of
	 * concurrent tasks.
	 */
	public ThreadPoolExecutor elastic(String threadName) {
		return new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
				(task) -> thread(threadName, task));
	}

	public ScheduledThreadPoolExecutor timer(String threadName) {
		ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, (task) -> thread(threadName, task));
		timer.setRemoveOnCancelPolicy(true);
		timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
		timer.allowCoreThreadTimeOut(true);
		return timer;
	}

	private Thread thread(String name, Runnable task) {
		Thread thread = this.factory.newThread(ThreadFaults.recordingErrors(task));
		thread.setName(name);
		// Virtual threads are always daemons
		if (!thread.isDaemon()) {
			thread.setDaemon(true);
		}
		return thread;
	}

}
