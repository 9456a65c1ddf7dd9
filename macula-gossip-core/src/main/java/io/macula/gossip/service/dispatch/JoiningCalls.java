package io.macula.gossip.service.dispatch;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import io.macula.gossip.JoinDelay;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.support.JoinProgress;

/**
 * Holds the calls to all instances while this node is joining. Thread-safe.
 */
final class JoiningCalls implements JoinDelay {

	private final Executor threads;

	JoiningCalls(String cluster) {
		// Sending converts the request, and a failure runs the application's callbacks
		this.threads = new RetryingExecutor(new OwnedThreads().elastic("gossip-" + cluster + "-call-all"));
	}

	@Override
	public <T> CompletableFuture<T> afterJoining(BooleanSupplier joining, Duration timeout,
			Function<Duration, CompletableFuture<T>> call) {
		if (!joining.getAsBoolean()) {
			return call.apply(timeout);
		}
		long begun = System.nanoTime();
		Supplier<Duration> left = () -> timeout.minusNanos(System.nanoTime() - begun);
		CompletableFuture<T> result = new CompletableFuture<>();
		CompletableFuture<Boolean> found = JoinProgress
			.when(() -> left.get().compareTo(timeout.dividedBy(2)) <= 0 || !joining.getAsBoolean());
		result.whenComplete((value, failure) -> found.cancel(false));
		found.thenComposeAsync((any) -> {
			CompletableFuture<T> started = result.isDone() ? result : call.apply(left.get());
			result.whenComplete((value, failure) -> started.cancel(false));
			return started;
		}, this.threads).whenComplete((value, failure) -> {
			if (failure != null) {
				result.completeExceptionally((failure instanceof CompletionException) ? failure.getCause() : failure);
			}
			else {
				result.complete(value);
			}
		});
		return result;
	}

}
