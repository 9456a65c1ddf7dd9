package io.macula.gossip.message;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Intercepts outgoing calls and message handling to record metrics and traces.
 * Thread-safe.
 */
public interface MessageObserver {

	/**
	 * An observer that records nothing.
	 */
	MessageObserver NONE = new MessageObserver() {
	};

	/**
	 * Observe an outgoing call.
	 * @param <T> the response type
	 * @param cluster the name of the cluster
	 * @param node the target node
	 * @param process the registered name on the target node
	 * @param call makes the call
	 * @return the result of the call
	 */
	default <T extends @Nullable Object> CompletableFuture<T> call(String cluster, NodeName node, String process,
			Supplier<CompletableFuture<T>> call) {
		return call.get();
	}

	/**
	 * Observe the handling of a message.
	 * @param <T> the response type
	 * @param cluster the name of the cluster
	 * @param process the registered name that the message is addressed to
	 * @param message the message
	 * @param handling invokes the handler
	 * @return the handler's result
	 * @throws Exception if the handler throws it
	 */
	default <T extends @Nullable Object> T handle(String cluster, String process, GossipMessage message,
			Callable<T> handling) throws Exception {
		return handling.call();
	}

}
