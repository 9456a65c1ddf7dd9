package io.macula.gossip.concurrent;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs bursts of tasks that are short unless they block, such as a write to each link.
 * One thread runs as many as it can, so a burst does not need a thread for each. Before a
 * thread runs a task, it makes sure that another is on its way for the rest, so a task
 * that blocks delays no other. Thread-safe.
 */
public final class FanOutExecutor implements Executor {

	private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

	/** Whether a thread has been asked for, and has not begun yet. */
	private final AtomicBoolean starting = new AtomicBoolean();

	private final Runnable drain = this::drain;

	private final Executor threads;

	/**
	 * Create an executor.
	 * @param threads gives each task a thread of its own, or throws
	 */
	public FanOutExecutor(Executor threads) {
		this.threads = threads;
	}

	/**
	 * Run a task. If no thread can start, a {@link Refusable} task is refused, and any
	 * other waits for the next thread.
	 */
	@Override
	public void execute(Runnable task) {
		this.tasks.add(task);
		addThread();
	}

	private void addThread() {
		if (!this.starting.compareAndSet(false, true)) {
			return;
		}
		try {
			this.threads.execute(this.drain);
		}
		catch (RuntimeException | Error ex) {
			this.starting.set(false);
			ThreadFaults.recordIfError(ex);
			for (Runnable task : this.tasks) {
				if (task instanceof Refusable refusable && this.tasks.remove(task)) {
					refusable.refused();
				}
			}
		}
	}

	private void drain() {
		this.starting.set(false);
		for (Runnable task = this.tasks.poll(); task != null; task = this.tasks.poll()) {
			if (!this.tasks.isEmpty()) {
				addThread();
			}
			task.run();
		}
	}

	/**
	 * A task that has another way to get its work done.
	 */
	public interface Refusable extends Runnable {

		/**
		 * Called in place of {@link #run()}, on any thread. Must not block.
		 */
		void refused();

	}

}
