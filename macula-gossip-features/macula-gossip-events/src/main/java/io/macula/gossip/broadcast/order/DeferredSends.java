package io.macula.gossip.broadcast.order;

import java.util.concurrent.CompletableFuture;

/**
 * A latch for the deferred events of one cached method. It is released when the method
 * has made its evictions, or when the events cannot wait any longer. Thread-safe.
 */
public final class DeferredSends {

	private final CompletableFuture<Boolean> released = new CompletableFuture<>();

	/**
	 * Let the events go, and defer no further ones.
	 * @return whether this is the first call
	 */
	public boolean release() {
		return this.released.complete(true);
	}

	boolean isReleased() {
		return this.released.isDone();
	}

	/**
	 * Run a task on the releasing thread, or now if the events have been released.
	 */
	void onRelease(Runnable task) {
		this.released.thenRun(task);
	}

}
