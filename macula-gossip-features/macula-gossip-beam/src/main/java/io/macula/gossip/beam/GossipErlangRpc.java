package io.macula.gossip.beam;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.Internal;
import io.macula.gossip.NodeName;
import io.macula.gossip.beam.ElixirWriter.Use;
import io.macula.gossip.beam.RpcException.Reason;
import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.JoinProgress;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;
import org.springframework.util.Assert;

/**
 * Calls functions through OTP's {@code rex} server. That server reports a thrown value
 * like a returned one, so it is asked to run {@code erpc:multicall} on its own node,
 * which tags every outcome.
 */
@Internal
public final class GossipErlangRpc implements ErlangRpc {

	private static final AtomTerm OK = AtomTerm.of("ok");

	private static final AtomTerm ERROR = AtomTerm.of("error");

	private static final AtomTerm EXCEPTION = AtomTerm.of("exception");

	private static final int REASON_LENGTH = 1000;

	private final FeatureNode cluster;

	private final ElixirWriter writer;

	private final ElixirReader reader;

	/** Whether {@code erlang-nodes} is set. */
	private final boolean nodesListed;

	/**
	 * Sends the calls that have waited for their node. Its idle threads exit. It keeps a
	 * call for which none can start, because a failure would run the application's
	 * callbacks on the JDK's timer.
	 */
	private final Executor delayedCalls;

	public GossipErlangRpc(FeatureNode cluster, boolean nodesListed, @Nullable GossipMessageConverter converter,
			@Nullable ClassLoader loader) {
		this.delayedCalls = new RetryingExecutor(
				new OwnedThreads(IsolatedThreads.platform(loader)).elastic("gossip-rpc-"));
		this.nodesListed = nodesListed;
		this.cluster = cluster;
		this.writer = new ElixirWriter(converter);
		this.reader = new ElixirReader(converter);
	}

	@Override
	public <T> CompletableFuture<@Nullable T> call(NodeName node, String module, String function, List<?> arguments,
			ParameterizedTypeReference<T> type, Duration timeout) {
		CompletableFuture<@Nullable T> outcome = new CompletableFuture<>();
		Call call = call(node, module, function, arguments, outcome);
		return complete(outcome,
				sendOnceLinked(call, timeout).<@Nullable T>thenApply((result) -> read(call, result, type.getType())));
	}

	@Override
	public <T> CompletableFuture<@Nullable T> callOk(NodeName node, String module, String function, List<?> arguments,
			ParameterizedTypeReference<T> type, Duration timeout) {
		CompletableFuture<@Nullable T> outcome = new CompletableFuture<>();
		Call call = call(node, module, function, arguments, outcome);
		return complete(outcome, sendOnceLinked(call, timeout).<@Nullable T>thenApply(
				(result) -> result.equals(OK) ? null : read(call, unwrap(call, result), type.getType())));
	}

	private static <T extends @Nullable Object> CompletableFuture<T> complete(CompletableFuture<T> outcome,
			CompletableFuture<T> lastStage) {
		lastStage.whenComplete((value, failure) -> {
			if (failure != null) {
				outcome.completeExceptionally(failure);
			}
			else {
				outcome.complete(value);
			}
		});
		return outcome;
	}

	private Call call(NodeName node, String module, String function, List<?> arguments, CompletableFuture<?> outcome) {
		AtomTerm name = moduleName(module);
		Use use = Character.isUpperCase(module.charAt(0)) ? Use.ELIXIR_CALL : Use.ERLANG_CALL;
		List<Term> terms = new ArrayList<>();
		Map<Integer, AtomTerm> structs = new LinkedHashMap<>();
		for (Object argument : arguments) {
			if (argument instanceof ElixirStruct struct) {
				structs.put(terms.size(), moduleName(struct.module()));
				terms.add(this.writer.fields(struct));
			}
			else {
				terms.add(this.writer.write(argument, use));
			}
		}
		return new Call(node, name, AtomTerm.of(function), ListTerm.of(terms), structs, outcome);
	}

	/**
	 * A call during start-up waits for its node. A later one fails at once, so that the
	 * caller can try another.
	 */
	private CompletableFuture<Term> sendOnceLinked(Call call, Duration timeout) {
		JoinProgress progress = new JoinProgress(this.cluster);
		if (isTrusted(call.node()) || !progress.isStarting()) {
			return sendWithStructs(call, timeout);
		}
		long since = System.nanoTime();
		Supplier<Duration> left = () -> timeout.minusNanos(System.nanoTime() - since);
		BooleanSupplier waited = () -> isTrusted(call.node()) || left.get().isNegative()
				|| !(progress.isStarting() || (this.nodesListed && this.cluster.service().isRunning()));
		return call.step(() -> JoinProgress.when(waited))
			.thenComposeAsync((linked) -> sendUnlessLate(call, left.get()), this.delayedCalls);
	}

	private CompletableFuture<Term> sendUnlessLate(Call call, Duration left) {
		if (left.isNegative() && isTrusted(call.node())) {
			return CompletableFuture
				.failedFuture(call.failure(Reason.TIMED_OUT, "its timeout ended before it could be sent", null, null));
		}
		return sendWithStructs(call, left);
	}

	private boolean isTrusted(NodeName name) {
		return this.cluster.service().getTrustedNodes().stream().anyMatch((node) -> node.name().equals(name));
	}

	private String whyUnreachable(NodeName node) {
		if (this.cluster.isStandalone()) {
			return "this node is standalone; remove macula.gossip.standalone to link with other nodes";
		}
		// It may have come up since the call found it missing
		if (this.cluster.service().getConnected().contains(node) && !isTrusted(node)) {
			return "the node is not trusted, because the cluster is open and the node is on another machine; close the cluster as the warning at start-up says, or set macula.gossip.trust-open-cluster=true if you trust the whole network";
		}
		return "the node is not connected; " + (this.nodesListed
				? "check that it runs, and use its real name. Connected nodes: "
						+ LogText.sanitize(this.cluster.service().getConnected().toString())
				: "if it does not announce itself, name it in macula.gossip.erlang-nodes");
	}

	private static AtomTerm moduleName(String module) {
		Assert.hasText(module, "'module' must not be empty");
		boolean elixir = Character.isUpperCase(module.charAt(0)) && !module.startsWith("Elixir.");
		return AtomTerm.of(elixir ? "Elixir." + module : module.replaceFirst("^:", ""));
	}

	/**
	 * Only the other node knows a struct's defaults, so it builds the structs first.
	 */
	private CompletableFuture<Term> sendWithStructs(Call call, Duration timeout) {
		if (call.structs().isEmpty()) {
			return send(call, timeout);
		}
		long begin = System.nanoTime();
		List<CompletableFuture<Term>> arguments = new ArrayList<>();
		for (Term argument : call.arguments().elements()) {
			AtomTerm module = call.structs().get(arguments.size());
			arguments.add(
					(module != null)
							? send(call.part(AtomTerm.of("Elixir.Kernel"), AtomTerm.of("struct!"),
									ListTerm.of(module, argument)), timeout)
							: CompletableFuture.completedFuture(argument));
		}
		return CompletableFuture.allOf(arguments.toArray(CompletableFuture<?>[]::new)).thenCompose((built) -> {
			Duration left = timeout.minusNanos(System.nanoTime() - begin);
			return send(
					call.part(call.module(), call.function(),
							ListTerm.of(arguments.stream().map(CompletableFuture::join).toList())),
					(left.toMillis() > 0) ? left : Duration.ofMillis(1));
		});
	}

	private CompletableFuture<Term> send(Call call, Duration timeout) {
		if (!isTrusted(call.node())) {
			return CompletableFuture
				.failedFuture(call.failure(Reason.UNREACHABLE, whyUnreachable(call.node()), null, null));
		}
		Term request = TupleTerm.of(AtomTerm.of("call"), AtomTerm.of("erpc"), AtomTerm.of("multicall"), ListTerm
			.of(ListTerm.of(AtomTerm.of(call.node().value())), call.module(), call.function(), call.arguments()),
				AtomTerm.of("user"));
		return call
			.step(() -> this.cluster.service().getMessenger().call(call.node(), "rex", request, Term.class, timeout))
			.handle((response, failure) -> {
				if (failure != null) {
					throw call.failure(reasonOf(failure), LogText.messageOf(failure), null, failure);
				}
				return result(call, response);
			});
	}

	private static Reason reasonOf(Throwable failure) {
		CallException.Reason reason = (failure instanceof CallException ex) ? ex.getReason() : null;
		if (reason == CallException.Reason.ANSWER_UNREADABLE) {
			return Reason.UNREADABLE_RESULT;
		}
		return (reason == CallException.Reason.TIMED_OUT) ? Reason.TIMED_OUT : Reason.UNREACHABLE;
	}

	private static Term result(Call call, @Nullable Term response) {
		if (!(response instanceof ListTerm list && list.elements().size() == 1
				&& list.elements().get(0) instanceof TupleTerm outcome && outcome.size() == 2)) {
			throw call.failure(Reason.EXCEPTION, "its process ended", response, null);
		}
		Term value = outcome.get(1);
		if (outcome.get(0).equals(OK)) {
			return value;
		}
		if (!outcome.get(0).equals(AtomTerm.of("throw")) && value instanceof TupleTerm wrapped && wrapped.size() >= 2
				&& wrapped.get(0).equals(EXCEPTION)) {
			if (wrapped.size() == 3 && wrapped.get(1).equals(AtomTerm.of("undef")) && call.isOnTopOf(wrapped.get(2))) {
				throw call.failure(Reason.UNDEFINED_FUNCTION, "there is no such function", wrapped.get(1), null);
			}
			value = wrapped.get(1);
		}
		throw call.failure(Reason.EXCEPTION, "it ended with " + outcome.get(0), value, null);
	}

	private static Term unwrap(Call call, Term result) {
		List<Term> parts = (result instanceof TupleTerm tuple && tuple.size() >= 2) ? tuple.elements()
				: List.of(result, result);
		Term tag = parts.get(0);
		Term value = (parts.size() == 2) ? parts.get(1) : new TupleTerm(parts.subList(1, parts.size()));
		if (tag.equals(ERROR)) {
			throw call.failure(Reason.ERROR_RESULT, "it returned an error", value, null);
		}
		if (!tag.equals(OK)) {
			throw call.failure(Reason.UNREADABLE_RESULT, "it returned neither ok nor error", result, null);
		}
		return value;
	}

	@SuppressWarnings("unchecked")
	private <T> @Nullable T read(Call call, Term result, Type type) {
		try {
			return (T) this.reader.read(result, type);
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw call.failure(Reason.UNREADABLE_RESULT, "its result is not a %s (%s)".formatted(type.getTypeName(),
					LogText.sanitize(LogText.messageOf(ex))), result, ex);
		}
	}

	/**
	 * One call of a function.
	 *
	 * @param node the node
	 * @param module the function's module
	 * @param function the function's name
	 * @param arguments its arguments
	 * @param structs the modules of the arguments that are still only a struct's fields,
	 * by position
	 * @param outcome the caller's future, whose completion ends the call
	 */
	private record Call(NodeName node, AtomTerm module, AtomTerm function, ListTerm arguments,
			Map<Integer, AtomTerm> structs, CompletableFuture<?> outcome) {

		/**
		 * Return a call without structs that is made for this one, and ends with it.
		 */
		Call part(AtomTerm module, AtomTerm function, ListTerm arguments) {
			return new Call(this.node, module, function, arguments, Map.of(), this.outcome);
		}

		/**
		 * Begin a step that is cancelled when the call ends.
		 */
		<T extends @Nullable Object> CompletableFuture<T> step(Supplier<CompletableFuture<T>> begin) {
			CompletableFuture<T> step = this.outcome.isDone() ? new CompletableFuture<>() : begin.get();
			this.outcome.whenComplete((value, failure) -> step.cancel(false));
			return step;
		}

		/**
		 * Otherwise the function exists, and called one that does not.
		 */
		boolean isOnTopOf(Term stack) {
			return stack instanceof ListTerm frames && !frames.elements().isEmpty()
					&& frames.elements().get(0) instanceof TupleTerm top && top.size() >= 3
					&& top.get(0).equals(this.module) && top.get(1).equals(this.function)
					&& top.get(2).equals(this.arguments);
		}

		RpcException failure(Reason reason, String problem, @Nullable Term remote, @Nullable Throwable cause) {
			return new RpcException(reason,
					"Call of %s.%s/%d on %s failed: %s%s".formatted(this.module.name().replaceFirst("^Elixir\\.", ""),
							this.function.name(), this.arguments.elements().size(), this.node, problem,
							(remote != null) ? ": " + LogText
								.sanitize(Changesets.summarize(remote).toString(REASON_LENGTH), REASON_LENGTH) : ""),
					remote, cause);
		}

	}

}
