package io.macula.gossip.concurrent;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

/**
 * Records the most recent thread failure, such as running out of memory, threads or file
 * descriptors. The state is static, because such a shortage affects the whole process,
 * whichever thread encounters it. Recording does not allocate, because memory may be
 * exhausted. Thread-safe.
 */
public final class ThreadFaults {

	private static final long RECENT_NANOS = Duration.ofSeconds(2).toNanos();

	private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

	private static final int PROBE_BYTES = 1 << 16;

	private static volatile byte @Nullable [] memoryProbe;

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
	 * Run an essential task, retrying after every {@link VirtualMachineError} until it
	 * completes.
	 * @param task the task, which must be safe to repeat after a partial run
	 */
	public static void runUntilDone(Runnable task) {
		boolean interrupted = false;
		boolean done = false;
		while (!done) {
			try {
				task.run();
				done = true;
			}
			catch (VirtualMachineError ex) {
				// Memory exhaustion can also surface as an error other than
				// OutOfMemoryError
				recordIfError(ex);
				// Clear the interrupt flag, which would skip the pause
				interrupted |= Thread.interrupted();
				pause();
			}
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Sleep for 100 ms after a failure, unless the thread is interrupted. A virtual
	 * thread may be unable to park when memory is exhausted.
	 */
	public static void pause() {
		try {
			LockSupport.parkNanos(PAUSE_NANOS);
		}
		catch (VirtualMachineError ex) {
			// The caller just retries sooner
		}
	}

	/**
	 * Throw {@link OutOfMemoryError} if memory is nearly exhausted. Call this before an
	 * operation that cannot be retried: if closing a channel fails halfway, a second
	 * close does nothing.
	 */
	public static void requireMemory() {
		memoryProbe = new byte[PROBE_BYTES];
		memoryProbe = null;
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
