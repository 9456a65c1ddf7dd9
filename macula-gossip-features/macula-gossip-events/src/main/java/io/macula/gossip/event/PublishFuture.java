package io.macula.gossip.event;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of a published event. Most callers ignore it, so nodes confirm many events
 * at a time. Waiting for it, or adding a stage to it, requests the confirmation at once.
 * Thread-safe.
 */
final class PublishFuture extends AwaitedFuture<PublishResult> {

	private final Runnable confirmSoon;

	/**
	 * The direct and indirect stages that were added before this future completed.
	 */
	private final List<CompletableFuture<?>> stages = new ArrayList<>(0);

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

	@Override
	void prepareToWait() {
		Runnable release = this.release;
		if (release != null) {
			release.run();
		}
		requestConfirmation();
	}

	@Override
	public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
		requestConfirmation();
		return newStage();
	}

	private <U extends @Nullable Object> CompletableFuture<U> newStage() {
		if (isDone()) {
			return new CompletableFuture<>();
		}
		Stage<U> stage = new Stage<>();
		synchronized (this.stages) {
			this.stages.add(stage);
		}
		return stage;
	}

	/**
	 * Return whether a future depends on this one that is not one of its stages, such as
	 * that of {@link CompletableFuture#allOf}.
	 */
	boolean isCombined() {
		synchronized (this.stages) {
			return getNumberOfDependents()
					+ this.stages.stream().mapToInt(CompletableFuture::getNumberOfDependents).sum() > this.stages
						.size();
		}
	}

	private void requestConfirmation() {
		if (!isDone()) {
			this.awaited = true;
			this.confirmSoon.run();
		}
	}

	/**
	 * Waiting for a stage counts as waiting for the event.
	 */
	private final class Stage<T extends @Nullable Object> extends AwaitedFuture<T> {

		@Override
		void prepareToWait() {
			if (!isDone()) {
				PublishFuture.this.prepareToWait();
			}
		}

		@Override
		public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
			return newStage();
		}

	}

}
