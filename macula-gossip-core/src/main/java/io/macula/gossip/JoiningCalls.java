package io.macula.gossip;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Holds a call to all instances while this node is joining. The call would otherwise miss
 * the instances that have not been found, and report no failure.
 */
final class JoiningCalls {

	/** Joining ends with time, and not with an event. */
	private static final Executor NEXT_POLL = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS,
			Runnable::run);

	private JoiningCalls() {
	}

	/**
	 * Make a call once joining has ended, or half of the call's time is over.
	 * @param call takes the time that is left
	 */
	static <T> CompletableFuture<T> afterJoining(GossipClusterService service, Duration timeout,
			Function<Duration, CompletableFuture<T>> call) {
		if (!service.isJoining()) {
			return call.apply(timeout);
		}
		long begun = System.nanoTime();
		Supplier<Duration> left = () -> timeout.minusNanos(System.nanoTime() - begun);
		CompletableFuture<T> result = new CompletableFuture<>();
		// Not the timer, because sending converts the request and can run callbacks
		Executor threads = (service.getMessenger() instanceof CallAllSupport own) ? own.delayedCallExecutor()
				: result.defaultExecutor();
		when(() -> result.isDone() || left.get().compareTo(timeout.dividedBy(2)) <= 0 || !service.isJoining())
			.thenComposeAsync((any) -> {
				CompletableFuture<T> started = result.isDone() ? result : call.apply(left.get());
				result.whenComplete((value, failure) -> started.cancel(false));
				return started;
			}, threads)
			.whenComplete((value, failure) -> {
				if (failure != null) {
					result
						.completeExceptionally((failure instanceof CompletionException) ? failure.getCause() : failure);
				}
				else {
					result.complete(value);
				}
			});
		return result;
	}

	static CompletableFuture<Boolean> when(BooleanSupplier done) {
		return CompletableFuture.supplyAsync(done::getAsBoolean, NEXT_POLL)
			.thenCompose((reached) -> reached ? CompletableFuture.completedFuture(true) : when(done));
	}

}
