package io.macula.gossip.concurrent;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Keeps the tasks for which another executor cannot start a thread, and submits them
 * again in order. Each runs at most once. The caller limits their number.
 * <p>
 * Periodic checks call {@link #retryAll()}. That method is static, because a shortage of
 * threads affects the whole process. Thread-safe; the other executor is never called
 * under a lock of this class.
 */
public final class RetryingExecutor implements Executor {

	private static final Log logger = LogFactory.getLog(RetryingExecutor.class);

	/**
	 * The executors that have kept tasks. Also the lock for changing either collection.
	 */
	private static final Set<RetryingExecutor> stalled = ConcurrentHashMap.newKeySet();

	private final Queue<Task> kept = new ConcurrentLinkedQueue<>();

	private final AtomicBoolean retrying = new AtomicBoolean();

	private final Executor executor;

	public RetryingExecutor(Executor executor) {
		this.executor = executor;
	}

	/**
	 * Submit the kept tasks of all executors, as far as threads can start.
	 */
	public static void retryAll() {
		if (!stalled.isEmpty()) {
			stalled.forEach(RetryingExecutor::retry);
		}
	}

	@Override
	public void execute(Runnable action) {
		Task task = new Task(action);
		if (!this.kept.isEmpty()) {
			add(task);
			retry();
			return;
		}
		try {
			this.executor.execute(task);
		}
		catch (OutOfMemoryError ex) {
			keep(task, ex);
		}
	}

	/**
	 * Keep a task whose thread has failed to start, for an executor that reports this
	 * later.
	 * @param submitted what this object has passed to that executor
	 */
	public void keep(Runnable submitted, OutOfMemoryError failure) {
		Task task = (Task) submitted;
		if (!task.started.get() && add(task)) {
			logger.warn(
					"Failed to start a thread (%s). Events and jobs wait until one can start. Look for a thread leak, or raise the process's limit on threads."
						.formatted(failure.getMessage()));
		}
	}

	/**
	 * Queue a task, and return whether it is the first of this shortage.
	 */
	private boolean add(Task task) {
		synchronized (stalled) {
			boolean first = stalled.isEmpty() && !task.wasKept;
			task.wasKept = true;
			this.kept.add(task);
			stalled.add(this);
			return first;
		}
	}

	/**
	 * Submit the kept tasks, as far as threads can start.
	 */
	public void retry() {
		boolean progress = true;
		while (progress && !this.kept.isEmpty() && this.retrying.compareAndSet(false, true)) {
			try {
				progress = submitFirst();
			}
			finally {
				this.retrying.set(false);
			}
		}
	}

	/**
	 * The task stays queued meanwhile, so that no new one overtakes it.
	 */
	private boolean submitFirst() {
		Task task = this.kept.peek();
		try {
			if (task != null && !task.started.get()) {
				this.executor.execute(task);
			}
		}
		catch (OutOfMemoryError ex) {
			return false;
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Dropped a task that waited for a thread, because its executor has been shut down", ex);
		}
		catch (RuntimeException ex) {
			logger.error("Failed to submit a task that waited for a thread", ex);
		}
		synchronized (stalled) {
			this.kept.remove(task);
			if (this.kept.isEmpty()) {
				stalled.remove(this);
			}
		}
		return true;
	}

	public boolean hasKeptTasks() {
		return !this.kept.isEmpty();
	}

	/**
	 * Drop the kept tasks.
	 * @return their number
	 */
	public int discard() {
		synchronized (stalled) {
			int count = this.kept.size();
			this.kept.clear();
			stalled.remove(this);
			return count;
		}
	}

	/**
	 * Runs an action once, because an executor can queue a task and still throw.
	 */
	private static final class Task implements Runnable {

		private final AtomicBoolean started = new AtomicBoolean();

		private final Runnable action;

		private boolean wasKept;

		Task(Runnable action) {
			this.action = action;
		}

		@Override
		public void run() {
			if (this.started.compareAndSet(false, true)) {
				this.action.run();
			}
		}

	}

}
