package io.macula.gossip.event;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of a published event. Most callers ignore it, so nodes confirm many events
 * at a time. Waiting for it, or adding a stage to it, requests the confirmation at once.
 * Thread-safe.
 */
final class PublishFuture extends CompletableFuture<PublishResult> {

	private final Runnable confirmSoon;

	private volatile boolean awaited;

	private volatile @Nullable Runnable release;

	PublishFuture(Runnable confirmSoon) {
		this.confirmSoon = confirmSoon;
	}

	/**
	 * The event has been sent, which after a commit is later than the caller got this
	 * future.
	 */
	void sent() {
		if (this.awaited) {
			requestConfirmation();
		}
	}

	/**
	 * The event waits for the end of a method, which must not wait for it in turn.
	 */
	void beforeWaiting(Runnable release) {
		this.release = release;
	}

	private void prepareToWait() {
		Runnable release = this.release;
		if (release != null) {
			release.run();
		}
		requestConfirmation();
	}

	@Override
	public PublishResult join() {
		prepareToWait();
		return super.join();
	}

	@Override
	public PublishResult get() throws InterruptedException, ExecutionException {
		prepareToWait();
		return super.get();
	}

	@Override
	public PublishResult get(long timeout, TimeUnit unit)
			throws InterruptedException, ExecutionException, TimeoutException {
		prepareToWait();
		return super.get(timeout, unit);
	}

	/**
	 * Called for each dependent stage.
	 */
	@Override
	public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
		requestConfirmation();
		return super.newIncompleteFuture();
	}

	private void requestConfirmation() {
		if (!isDone()) {
			this.awaited = true;
			this.confirmSoon.run();
		}
	}

}
