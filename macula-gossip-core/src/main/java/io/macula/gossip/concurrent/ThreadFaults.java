package io.macula.gossip.concurrent;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Records the most recent thread failure, such as running out of memory, threads or file
 * descriptors. The state is static, because such a shortage affects the whole process,
 * whichever thread encounters it. Thread-safe.
 */
public final class ThreadFaults {

	private static final Log logger = LogFactory.getLog(ThreadFaults.class);

	private static final long RECENT_NANOS = Duration.ofSeconds(2).toNanos();

	private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

	private static String thread = "";

	private static @Nullable Throwable failure;

	private static long failedAt;

	private ThreadFaults() {
	}

	/**
	 * Record a failure that the current thread caught, if it is an {@link Error}.
	 * Exceptions are ignored, because input from an unauthenticated host can cause them.
	 * @param failure what was thrown
	 */
	public static void recordIfError(Throwable failure) {
		if (failure instanceof Error) {
			recordFailure(failure);
		}
	}

	/**
	 * Record that the current thread cannot do its work, for a reason that no remote host
	 * caused.
	 * @param failure what was thrown
	 */
	public static synchronized void recordFailure(Throwable failure) {
		ThreadFaults.thread = Thread.currentThread().getName();
		ThreadFaults.failure = failure;
		ThreadFaults.failedAt = System.nanoTime();
	}

	/**
	 * Log that work has to wait, because no thread can start for it.
	 * @param failure what the attempt has thrown
	 */
	public static void warnOfShortage(OutOfMemoryError failure) {
		logger.warn(
				"Failed to start a thread (%s). Its work waits until one can start. Look for a thread leak, or raise the process's limit on threads."
					.formatted(failure.getMessage()));
	}

	/**
	 * Wrap a task so that an {@link Error} from it is recorded and rethrown.
	 * @param task the task to wrap
	 * @return the wrapped task
	 */
	public static Runnable recordingErrors(Runnable task) {
		return () -> {
			try {
				task.run();
			}
			catch (Error ex) {
				recordFailure(ex);
				throw ex;
			}
		};
	}

	/**
	 * Sleep for 100 ms after a failure, unless the thread is interrupted.
	 */
	public static void pause() {
		LockSupport.parkNanos(PAUSE_NANOS);
	}

	/**
	 * Describe the last failure, if it occurred within the last 2 s.
	 * @param since the {@link System#nanoTime()} value before which failures are ignored
	 * @return a description of the thread and the failure, or {@code null} if there is
	 * none
	 */
	public static @Nullable String recentFailure(long since) {
		String where;
		Throwable what;
		synchronized (ThreadFaults.class) {
			if (System.nanoTime() - failedAt > RECENT_NANOS) {
				// The throwable may keep other objects from being garbage collected
				failure = null;
			}
			where = thread;
			what = (failedAt - since >= 0) ? failure : null;
		}
		return (what != null) ? "Thread '%s' failed: %s".formatted(where, what) : null;
	}

}
