package io.macula.gossip.service.loop;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Runs the effects of inputs in order, one at a time, outside the state lock. The thread
 * that added an effect drains the queue, unless another thread is already draining it and
 * so runs that effect too. Thread-safe; only {@link #finish(Duration)} waits for another
 * thread.
 */
final class EffectQueue {

	private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

	private final ReentrantLock drainLock = new ReentrantLock();

	private final Consumer<Throwable> failed;

	/**
	 * Create an empty queue.
	 * @param failed receives what an effect throws; the remaining effects still run
	 */
	EffectQueue(Consumer<Throwable> failed) {
		this.failed = failed;
	}

	/**
	 * Queue an effect. Call with the state lock held, which defines the order.
	 */
	void add(Runnable action) {
		this.waiting.add(action);
	}

	/**
	 * Run the queued effects. Never call with the state lock held.
	 */
	void drain() {
		while (!this.waiting.isEmpty() && !this.drainLock.isHeldByCurrentThread() && this.drainLock.tryLock()) {
			try {
				runAll();
			}
			finally {
				this.drainLock.unlock();
			}
		}
	}

	/**
	 * Run the queued effects, first waiting for any thread that is draining the queue.
	 * Returns immediately if called from an effect.
	 * @param timeout the maximum time to wait
	 */
	void finish(Duration timeout) {
		if (this.drainLock.isHeldByCurrentThread()) {
			return;
		}
		try {
			if (this.drainLock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
				try {
					runAll();
				}
				finally {
					this.drainLock.unlock();
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			drain();
		}
	}

	private void runAll() {
		for (Runnable action = this.waiting.poll(); action != null; action = this.waiting.poll()) {
			try {
				action.run();
			}
			catch (RuntimeException | Error ex) {
				this.failed.accept(ex);
			}
		}
	}

}
