package io.macula.gossip.service;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.support.JoinProgress;

/**
 * Delays a call to all instances while this node may not have found them yet. It would
 * otherwise get only its own response, and no failure. Thread-safe.
 */
final class JoiningCalls {

	private final Executor threads;

	JoiningCalls(GossipSettings settings) {
		// Sending converts the request, and a failure runs the application's callbacks
		this.threads = new RetryingExecutor(new OwnedThreads().elastic("gossip-" + settings.cluster() + "-call-all"));
	}

	/**
	 * Make a call once the instances are found, or half of its time is over.
	 * @param call takes the time that is left
	 */
	<T> CompletableFuture<T> afterJoining(GossipClusterService service, String application, Duration timeout,
			Function<Duration, CompletableFuture<T>> call) {
		if (!mayFindMore(service, application)) {
			return call.apply(timeout);
		}
		long begun = System.nanoTime();
		Supplier<Duration> left = () -> timeout.minusNanos(System.nanoTime() - begun);
		CompletableFuture<T> result = new CompletableFuture<>();
		CompletableFuture<Boolean> found = JoinProgress
			.when(() -> left.get().compareTo(timeout.dividedBy(2)) <= 0 || !mayFindMore(service, application));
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

	/**
	 * Ask whether it is connecting before the nodes are read, or one that links in
	 * between is in neither.
	 */
	private static boolean mayFindMore(GossipClusterService service, String application) {
		return service.isJoining() && (service.isConnecting() || service.getTrustedNodes()
			.stream()
			.noneMatch((node) -> application.strip().equalsIgnoreCase(node.application())
					&& !node.name().equals(service.getNodeName())));
	}

}
