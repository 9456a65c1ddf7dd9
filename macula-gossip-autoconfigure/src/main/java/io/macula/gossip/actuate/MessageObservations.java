package io.macula.gossip.actuate;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.NodeName;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.message.MessageObserver;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Records outgoing calls as {@code macula.gossip.call} observations, and message handling
 * as {@code macula.gossip.handle} observations. The low-cardinality keys are
 * {@code cluster}, {@code handler} and {@code outcome}. The outcome is {@code success},
 * {@code cancelled}, {@code refused}, {@code error} or the lower-case reason of a
 * {@link CallException}. The high-cardinality key is {@code node}. Thread-safe.
 */
public final class MessageObservations implements MessageObserver {

	private static final String CALL = "macula.gossip.call";

	private static final String HANDLE = "macula.gossip.handle";

	/**
	 * How many names may be told apart, of those that this node calls and of those that
	 * it has, which an application may make up as it goes.
	 */
	private static final int MOST_NAMES = 100;

	private static final String OTHER_NAME = "other";

	/**
	 * The calls of the integrations are not the application's, and would clutter its
	 * traces.
	 */
	private static final String OWN_PREFIX = "macula_gossip_";

	private final Supplier<ObservationRegistry> registry;

	private final Set<String> called = ConcurrentHashMap.newKeySet();

	private final Set<String> handled = ConcurrentHashMap.newKeySet();

	private MessageObservations(Supplier<ObservationRegistry> registry) {
		this.registry = registry;
	}

	/**
	 * Create an observer whose registry need not exist yet.
	 * @param registry returns the registry; called for each observation
	 * @return the observer
	 */
	public static MessageObservations of(Supplier<ObservationRegistry> registry) {
		return new MessageObservations(registry);
	}

	@Override
	public <T extends @Nullable Object> CompletableFuture<T> call(String cluster, NodeName node, String process,
			Supplier<CompletableFuture<T>> call) {
		if (process.startsWith(OWN_PREFIX)) {
			return call.get();
		}
		Observation observation = start(CALL, cluster, node, bounded(process, this.called));
		CompletableFuture<T> answer;
		try {
			answer = call.get();
		}
		catch (RuntimeException | Error ex) {
			stop(observation, "refused", ex);
			throw ex;
		}
		answer.whenComplete((value, failure) -> stop(observation, outcome(failure), failure));
		return answer;
	}

	@Override
	public <T extends @Nullable Object> T handle(String cluster, String process, GossipMessage message,
			Callable<T> handling) throws Exception {
		if (process.startsWith(OWN_PREFIX)) {
			return handling.call();
		}
		Observation observation = start(HANDLE, cluster, message.node(), bounded(process, this.handled));
		Throwable failure = null;
		try (Observation.Scope scope = observation.openScope()) {
			return handling.call();
		}
		catch (Exception | Error ex) {
			failure = ex;
			throw ex;
		}
		finally {
			stop(observation, outcome(failure), failure);
		}
	}

	private Observation start(String name, String cluster, NodeName node, String handler) {
		return Observation.createNotStarted(name, this.registry.get())
			.contextualName(name + " " + handler)
			.lowCardinalityKeyValue("cluster", cluster)
			.lowCardinalityKeyValue("handler", handler)
			.highCardinalityKeyValue("node", node.value())
			.start();
	}

	private static void stop(Observation observation, String outcome, @Nullable Throwable failure) {
		observation.lowCardinalityKeyValue("outcome", outcome);
		if (failure != null) {
			observation.error(failure);
		}
		observation.stop();
	}

	private static String outcome(@Nullable Throwable failure) {
		if (failure == null) {
			return "success";
		}
		if (failure instanceof CallException ex) {
			return lowerCase(ex.getReason());
		}
		if (failure instanceof UnreadableMessageException) {
			return lowerCase(CallException.Reason.REQUEST_UNREADABLE);
		}
		return (failure instanceof CancellationException) ? "cancelled" : "error";
	}

	private static String lowerCase(CallException.Reason reason) {
		return reason.name().toLowerCase(Locale.ROOT);
	}

	private static String bounded(String process, Set<String> known) {
		if (known.contains(process)) {
			return process;
		}
		return (known.size() < MOST_NAMES && known.add(process)) ? process : OTHER_NAME;
	}

}
