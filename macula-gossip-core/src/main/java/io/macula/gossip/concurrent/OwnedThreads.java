package io.macula.gossip.concurrent;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates the daemon threads and executors of one component, and remembers them, so that
 * it can wait for them when it closes. The application may close its context on one of
 * them, so the current thread is never interrupted or waited for. Thread-safe.
 * <p>
 * A {@link #single} executor and a {@link #timer} keep their thread until they are shut
 * down. Their feature starts it with {@link #keep}, so that its work does not depend on a
 * new thread. The idle threads of the pools exit.
 */
public final class OwnedThreads {

	private static final Log logger = LogFactory.getLog(OwnedThreads.class);

	private static final int IDLE_SECONDS = 5;

	/**
	 * Idle threads end at once. One that is stuck in application code or a DNS look-up is
	 * a daemon, and is left behind.
	 */
	private static final Duration END_TIMEOUT = Duration.ofSeconds(1);

	private final Set<Thread> threads = Collections.newSetFromMap(new WeakHashMap<>());

	private final ThreadFactory factory;

	private final boolean countsTowardsHealth;

	/**
	 * Use platform threads whose errors do not count towards health, because they run the
	 * application's code.
	 */
	public OwnedThreads() {
		this.factory = IsolatedThreads.platform();
		this.countsTowardsHealth = false;
	}

	/**
	 * Use the kind of thread that the application has chosen, such as virtual ones. Their
	 * errors count towards health.
	 */
	public OwnedThreads(ThreadFactory factory) {
		this.factory = factory;
		this.countsTowardsHealth = true;
	}

	/**
	 * Create a thread that never waits for a carrier thread.
	 */
	public static Thread platformDaemon(String name, Runnable task) {
		return daemon(IsolatedThreads.platform().newThread(task), name);
	}

	/**
	 * Return whether a shutdown must not wait for a thread: it is the current one, or is
	 * blocked in {@link System#exit}.
	 */
	public static boolean isClosing(@Nullable Thread thread) {
		return thread == Thread.currentThread() || (thread != null && isExiting(thread.getStackTrace()));
	}

	/**
	 * Return whether a stack is that of a thread in {@link System#exit}.
	 */
	public static boolean isExiting(StackTraceElement[] stack) {
		return Stream.of(stack)
			.anyMatch((frame) -> frame.getClassName().equals("java.lang.Runtime")
					&& frame.getMethodName().equals("exit"));
	}

	/**
	 * Start an executor's first thread now, and keep it while it is idle.
	 */
	public static void keep(ThreadPoolExecutor executor) {
		executor.allowCoreThreadTimeOut(false);
		executor.prestartCoreThread();
	}

	/**
	 * Let an executor's threads exit as soon as they are idle. It still takes tasks.
	 */
	public static void release(ThreadPoolExecutor executor) {
		executor.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
		executor.allowCoreThreadTimeOut(true);
	}

	private static Thread daemon(Thread thread, String name) {
		thread.setName(name);
		// Virtual threads are always daemons
		if (!thread.isDaemon()) {
			thread.setDaemon(true);
		}
		return thread;
	}

	/**
	 * Create a thread without starting it.
	 */
	public Thread create(String name, Runnable task) {
		// An application's own handler may exit on an error, so it must still see them
		Runnable logged = (Thread.getDefaultUncaughtExceptionHandler() != null) ? task : loggingFailure(name, task);
		Runnable guarded = this.countsTowardsHealth ? ThreadFaults.recordingErrors(task) : logged;
		return add(daemon(this.factory.newThread(guarded), name));
	}

	public void start(String name, Runnable task) {
		create(name, task).start();
	}

	/**
	 * Return the factory for an executor. A name that ends in a hyphen gets a number.
	 */
	public ThreadFactory threadsOf(String executor) {
		AtomicInteger count = new AtomicInteger();
		return (task) -> create(executor.endsWith("-") ? executor + count.incrementAndGet() : executor, task);
	}

	/**
	 * Create an executor with one thread and an unbounded queue.
	 */
	public ThreadPoolExecutor single(String name) {
		return fixed(name, 1);
	}

	/**
	 * Create a pool with an unbounded queue.
	 */
	public ThreadPoolExecutor pool(String name, int threads) {
		ThreadPoolExecutor executor = fixed(name, threads);
		executor.allowCoreThreadTimeOut(true);
		return executor;
	}

	private ThreadPoolExecutor fixed(String name, int threads) {
		return new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
				threadsOf(name));
	}

	/**
	 * Create an unbounded pool without a queue. The caller must limit the number of
	 * concurrent tasks.
	 */
	public ThreadPoolExecutor elastic(String name) {
		return elastic(name, Integer.MAX_VALUE);
	}

	public ThreadPoolExecutor elastic(String name, int maxThreads) {
		return new ThreadPoolExecutor(0, maxThreads, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
				threadsOf(name));
	}

	/**
	 * Create a timer with one thread. Task failures are logged, because no caller checks
	 * the futures.
	 */
	public ScheduledThreadPoolExecutor timer(String name) {
		ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, threadsOf(name)) {

			@Override
			public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
				return super.schedule(loggingFailure(name, task), delay, unit);
			}

			@Override
			public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
				return super.scheduleWithFixedDelay(loggingFailure(name, task), first, delay, unit);
			}

		};
		timer.setRemoveOnCancelPolicy(true);
		return timer;
	}

	private Runnable loggingFailure(String name, Runnable task) {
		return () -> {
			try {
				task.run();
			}
			catch (RuntimeException | Error ex) {
				if (this.countsTowardsHealth) {
					ThreadFaults.recordIfError(ex);
				}
				log(name, ex);
			}
		};
	}

	static void log(String name, Throwable failure) {
		try {
			logger.error("A task of '%s' failed".formatted(name), failure);
		}
		catch (RuntimeException | Error ex) {
			// The same fault may break logging, and this thread must survive
		}
	}

	public synchronized Thread add(Thread thread) {
		this.threads.add(thread);
		return thread;
	}

	public synchronized boolean includesCurrent() {
		return this.threads.contains(Thread.currentThread());
	}

	/**
	 * Shut down the executor that uses these threads, and wait for them.
	 */
	public void shutDown(ExecutorService executor) {
		if (includesCurrent()) {
			executor.shutdown();
		}
		else {
			executor.shutdownNow();
		}
		awaitEnd();
	}

	/**
	 * Wait briefly until the threads have ended.
	 */
	public void awaitEnd() {
		long deadline = System.nanoTime() + END_TIMEOUT.toNanos();
		try {
			for (Thread thread : snapshot()) {
				if (!isClosing(thread)) {
					TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private synchronized List<Thread> snapshot() {
		return List.copyOf(this.threads);
	}

}
