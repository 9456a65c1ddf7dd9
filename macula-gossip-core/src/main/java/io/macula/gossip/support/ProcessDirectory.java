package io.macula.gossip.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The internal operations of the starter's own {@link GossipMessenger}, for its features
 * and for OTP's protocols. A mock or an application's own messenger does not have them.
 */
public interface ProcessDirectory {

	/**
	 * Return the pid of a registered handler.
	 * @param process the handler's name
	 * @return the pid as a term, or {@code null} if this node is not running
	 */
	@Nullable Object pid(String process);

	/**
	 * Return whether a node is linked, and is an Erlang or Elixir node.
	 * @param node the node
	 * @return whether it is
	 */
	boolean isBeamNode(NodeName node);

	/**
	 * Return how long a node can be silent before it is detected as down.
	 * @return the time
	 */
	Duration failureDetectionTime();

	/**
	 * Make a feature's call, which bypasses the limit on pending calls.
	 */
	<T> CompletableFuture<@Nullable T> callOwn(NodeName node, String process, @Nullable Object request, Class<T> type,
			Duration timeout);

	/**
	 * Return the internals of the service that this messenger belongs to.
	 */
	ServiceInternals internals();

}
