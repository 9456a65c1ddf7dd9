package io.macula.gossip.concurrent;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

/**
 * Tells whether a thread of this process failed at its work lately, as for want of
 * memory, threads or file descriptors: of that the whole process has too little, whose
 * thread it was that struck it. Noting it takes no memory, which may be what there is
 * none of. Thread-safe.
 */
public final class ThreadFaults {

	private static final long LATELY_NANOS = Duration.ofSeconds(2).toNanos();

	private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

	private static final int ROOM = 1 << 16;

	private static volatile byte @Nullable [] room;

	private static String thread = "";

	private static @Nullable Throwable failure;

	private static long failedAt;

	private ThreadFaults() {
	}

	/**
	 * The thread that calls this was struck by something. Nothing but an error is noted:
	 * a stranger may have sent what causes an exception.
	 * @param failure what was thrown
	 */
	public static void survived(Throwable failure) {
		if (failure instanceof Error) {
			failed(failure);
		}
	}

	/**
	 * The thread that calls this cannot do its work, through no fault of others.
	 * @param failure what was thrown
	 */
	public static synchronized void failed(Throwable failure) {
		ThreadFaults.thread = Thread.currentThread().getName();
		ThreadFaults.failure = failure;
		ThreadFaults.failedAt = System.nanoTime();
	}

	/**
	 * Return a task that notes the error by which it ends, and ends by it all the same.
	 * @param task what it does
	 * @return the task
	 */
	public static Runnable noting(Runnable task) {
		return () -> {
			try {
				task.run();
			}
			catch (Error ex) {
				failed(ex);
				throw ex;
			}
		};
	}

	/**
	 * Do what must not be left undone, however often there is no memory for it. Returns
	 * when it is done.
	 * @param task what to do, of which a part may have been done before
	 */
	public static void insist(Runnable task) {
		boolean interrupted = false;
		boolean done = false;
		while (!done) {
			try {
				task.run();
				done = true;
			}
			catch (VirtualMachineError ex) {
				// Want of memory may come as another of them
				survived(ex);
				// Else there would be no pause
				interrupted |= Thread.interrupted();
				pause();
			}
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Rest for 100 ms after a failure, unless the thread is interrupted. Where there is
	 * no memory a virtual thread may not rest.
	 */
	public static void pause() {
		try {
			LockSupport.parkNanos(PAUSE_NANOS);
		}
		catch (VirtualMachineError ex) {
			// What failed is tried again the sooner
		}
	}

	/**
	 * Fail if there is hardly any memory, before something is half done that can be begun
	 * only once: a channel that was closed in vain is not closed again.
	 */
	public static void requireMemory() {
		room = new byte[ROOM];
		room = null;
	}

	/**
	 * Return the last failure, if it is not 2 s old.
	 * @param since from when on it counts, as of {@link System#nanoTime()}
	 * @return the thread and what was thrown, in words, or {@code null} if there is none
	 */
	public static @Nullable String lately(long since) {
		String where;
		Throwable what;
		synchronized (ThreadFaults.class) {
			if (System.nanoTime() - failedAt > LATELY_NANOS) {
				// It may know objects that are to be collected
				failure = null;
			}
			where = thread;
			what = (failedAt - since >= 0) ? failure : null;
		}
		return (what != null) ? "Thread '%s' failed: %s".formatted(where, what) : null;
	}

}
