package io.macula.gossip.concurrent;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Passes queued items to a consumer, one at a time, on an executor's thread. Its
 * {@link Backlog} decides their order and how many fit, so adding one never blocks.
 * Thread-safe.
 *
 * @param <T> the type of the items
 */
public final class SerialQueue<T> {

	private final Executor executor;

	private final Backlog<T> backlog;

	private final Consumer<T> consumer;

	private volatile @Nullable Thread worker;

	private boolean working;

	private int waiters;

	private long consumed;

	/**
	 * Create an empty queue.
	 * @param executor runs one task for each burst of items
	 * @param consumer reports its own failures; any other is logged, and counts towards
	 * health
	 */
	public SerialQueue(Executor executor, Backlog<T> backlog, Consumer<T> consumer) {
		this.executor = executor;
		this.backlog = backlog;
		this.consumer = consumer;
	}

	/**
	 * Add an item.
	 * @return {@code false} if the backlog has no room for it
	 */
	public boolean offer(T item) {
		synchronized (this) {
			if (!this.backlog.offer(item)) {
				return false;
			}
			if (this.working) {
				return true;
			}
			this.working = true;
		}
		boolean submitted = false;
		try {
			this.executor.execute(this::work);
			submitted = true;
		}
		catch (RejectedExecutionException ex) {
			// The executor's owner is closing, and discards the items
		}
		finally {
			if (!submitted) {
				becomeIdle();
			}
		}
		return true;
	}

	private synchronized void becomeIdle() {
		this.working = false;
		notifyAll();
	}

	private void work() {
		this.worker = Thread.currentThread();
		for (T item = next(null); item != null; item = next(item)) {
			try {
				this.consumer.accept(item);
			}
			catch (Throwable ex) {
				ThreadFaults.recordIfError(ex);
				OwnedThreads.log(Thread.currentThread().getName(), ex);
			}
		}
	}

	private synchronized @Nullable T next(@Nullable T done) {
		if (done != null) {
			this.backlog.release(done);
			this.consumed++;
		}
		T item = this.backlog.poll();
		this.working = item != null;
		if (done != null && item != null) {
			// As a pool does between tasks. An owner that closes discards the items
			// first.
			Thread.interrupted();
		}
		if (this.waiters > 0) {
			notifyAll();
		}
		return item;
	}

	/**
	 * Return how many items wait, without the one that is being consumed.
	 */
	public synchronized int size() {
		return this.backlog.size();
	}

	/**
	 * Return how many items the consumer has finished.
	 */
	public synchronized long consumed() {
		return this.consumed;
	}

	/**
	 * Remove the items that wait.
	 */
	public synchronized List<T> discard() {
		List<T> items = new ArrayList<>();
		for (T item = this.backlog.poll(); item != null; item = this.backlog.poll()) {
			this.backlog.release(item);
			items.add(item);
		}
		return items;
	}

	/**
	 * Wait until all items have been consumed. Does not wait if the consumer is the
	 * caller, or has called {@link System#exit}.
	 * @param deadline when to give up, as a {@link System#nanoTime()}
	 * @return whether they have
	 */
	public boolean awaitIdle(long deadline) throws InterruptedException {
		// Reading the worker's stack is slow
		return isIdle() || (!OwnedThreads.isClosing(this.worker) && await(this::isIdle, deadline));
	}

	private synchronized boolean isIdle() {
		return !this.working;
	}

	/**
	 * Wait for a condition that the consumer's progress fulfils.
	 * @param condition is checked after each item, under this queue's lock
	 * @param deadline when to give up, as a {@link System#nanoTime()}
	 * @return whether it holds
	 */
	public synchronized boolean await(BooleanSupplier condition, long deadline) throws InterruptedException {
		this.waiters++;
		try {
			while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
				TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
			}
			return condition.getAsBoolean();
		}
		finally {
			this.waiters--;
		}
	}

	/**
	 * The items that wait. Called under the queue's lock.
	 *
	 * @param <T> the type of the items
	 */
	public interface Backlog<T> {

		/**
		 * Add an item, if there is room.
		 */
		boolean offer(T item);

		@Nullable T poll();

		int size();

		/**
		 * An item that was taken needs its room no longer.
		 */
		default void release(T item) {
		}

	}

}
