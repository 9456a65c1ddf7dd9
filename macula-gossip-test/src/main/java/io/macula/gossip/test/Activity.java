package io.macula.gossip.test;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Tracks tasks that run on other threads, so that a test can wait until all of them are
 * complete. Thread-safe.
 */
final class Activity {

	private final ThreadLocal<Boolean> within = ThreadLocal.withInitial(() -> false);

	private int pending;

	private long count;

	/**
	 * Wrap an executor so that its tasks are tracked.
	 */
	Executor counting(Executor executor) {
		return (task) -> {
			began();
			boolean taken = false;
			try {
				executor.execute(() -> run(task));
				taken = true;
			}
			finally {
				if (!taken) {
					ended();
				}
			}
		};
	}

	/**
	 * Return whether the current thread is running a tracked task, and so must not wait.
	 */
	boolean isWithin() {
		return this.within.get();
	}

	/**
	 * Return the total number of tasks submitted so far.
	 */
	synchronized long count() {
		return this.count;
	}

	synchronized void began() {
		this.pending++;
		this.count++;
	}

	synchronized void ended() {
		this.pending--;
		notifyAll();
	}

	/**
	 * Wait until no tracked task is queued or running.
	 * @param deadline when to give up, by {@link System#nanoTime()}
	 */
	synchronized void awaitIdle(long deadline) throws InterruptedException {
		for (long left = deadline - System.nanoTime(); this.pending > 0
				&& left > 0; left = deadline - System.nanoTime()) {
			TimeUnit.NANOSECONDS.timedWait(this, left);
		}
	}

	private void run(Runnable task) {
		this.within.set(true);
		try {
			task.run();
		}
		finally {
			this.within.remove();
			ended();
		}
	}

}
