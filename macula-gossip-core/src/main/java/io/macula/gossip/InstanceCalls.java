package io.macula.gossip;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;
import org.springframework.util.Assert;

/**
 * One call to each trusted instance of an application. It uses only the service's API, so
 * it also works through a decorator.
 *
 * @param <T> the response type
 */
final class InstanceCalls<T> {

	/** A call fails with its link, just before the node is down. */
	private static final Duration UNTIL_DOWN = Duration.ofMillis(500);

	private final Map<NodeName, CompletableFuture<@Nullable T>> calls = new HashMap<>();

	private final Map<NodeName, @Nullable T> responses = Collections
		.<NodeName, @Nullable T>synchronizedMap(new HashMap<>());

	private final Map<NodeName, CallException> failures = new ConcurrentHashMap<>();

	private final GossipClusterService service;

	private InstanceCalls(GossipClusterService service) {
		this.service = service;
	}

	static <T> CompletableFuture<CallResults<T>> start(GossipClusterService service, String application, String process,
			@Nullable Object request, ParameterizedTypeReference<T> type, Duration timeout) {
		Assert.hasText(application, "'application' must not be empty");
		return JoiningCalls.afterJoining(service, timeout,
				(left) -> callNow(service, application, process, request, type, left));
	}

	private static <T> CompletableFuture<CallResults<T>> callNow(GossipClusterService service, String application,
			String process, @Nullable Object request, ParameterizedTypeReference<T> type, Duration timeout) {
		long begun = System.nanoTime();
		List<GossipNode> nodes = service.getTrustedNodes();
		// A running node lists itself
		if (nodes.isEmpty()) {
			return CompletableFuture.failedFuture(new CallException(CallException.Reason.NOT_RUNNING,
					"Call to '%s' on the instances of '%s' failed: the service is not running".formatted(process,
							application)));
		}
		InstanceCalls<T> all = new InstanceCalls<>(service);
		all.call(
				nodes.stream()
					.filter((node) -> application.strip().equalsIgnoreCase(node.application()))
					.map(GossipNode::name)
					.toList(),
				(node) -> service.getMessenger()
					.call(node, process, request, type, timeout.minusNanos(System.nanoTime() - begun)));
		return all.results();
	}

	/**
	 * A request that only some nodes cannot take, such as BEAM nodes, fails for those
	 * alone.
	 */
	private void call(List<NodeName> nodes, Function<NodeName, CompletableFuture<@Nullable T>> call) {
		IllegalArgumentException refusal = null;
		for (NodeName node : nodes) {
			try {
				this.calls.put(node, call.apply(node));
			}
			catch (IllegalArgumentException ex) {
				refusal = ex;
				this.failures.put(node, new CallException(CallException.Reason.REQUEST_UNREADABLE,
						"The request cannot be sent to %s: %s".formatted(node, ex.getMessage()), ex));
			}
		}
		if (refusal != null && this.calls.isEmpty()) {
			throw refusal;
		}
	}

	private CompletableFuture<CallResults<T>> results() {
		CompletableFuture<CallResults<T>> results = new CompletableFuture<>();
		CompletableFuture.allOf(this.calls.keySet().stream().map(this::record).toArray(CompletableFuture<?>[]::new))
			.thenRun(() -> results.complete(new CallResults<>(this.responses, this.failures)));
		results.whenComplete((result, failure) -> this.calls.values().forEach((call) -> call.cancel(false)));
		return results;
	}

	private CompletableFuture<?> record(NodeName node) {
		return Objects.requireNonNull(this.calls.get(node)).handle((response, failure) -> {
			if (failure != null) {
				return failed(node, asCallException(node, failure));
			}
			this.responses.put(node, response);
			return CompletableFuture.completedFuture(true);
		}).thenCompose(Function.identity());
	}

	/**
	 * Record a failure, unless the instance is stopping in order.
	 */
	private CompletableFuture<Boolean> failed(NodeName node, CallException failure) {
		if (!(failure.getCause() instanceof NodeStoppingException)) {
			this.failures.put(node, failure);
		}
		if (failure.getReason() != CallException.Reason.NODE_DOWN || failure.getCause() != null
				|| !(this.service.getMessenger() instanceof CallAllSupport support)) {
			return CompletableFuture.completedFuture(true);
		}
		long begun = System.nanoTime();
		return JoiningCalls
			.when(() -> System.nanoTime() - begun > UNTIL_DOWN.toNanos()
					|| this.service.getTrustedNodes().stream().map(GossipNode::name).noneMatch(node::equals))
			.thenApplyAsync((down) -> support.hasLeft(node) && this.failures.remove(node, failure),
					support.delayedCallExecutor());
	}

	/**
	 * An application's own messenger may wrap the exception, or throw another.
	 */
	private static CallException asCallException(NodeName node, Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		return (cause instanceof CallException call) ? call : new CallException(CallException.Reason.NODE_DOWN,
				"Call on %s failed: %s".formatted(node, cause), cause);
	}

}
