package io.macula.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Handler for messages that other nodes send to a registered name. Messages for a name
 * are handled one at a time, in arrival order, on a thread dedicated to handlers. After a
 * service restart or a change of this node's address, new messages wait at most one
 * minute for a message that is still being handled.
 */
@FunctionalInterface
public interface GossipMessageHandler {

	/**
	 * Handle a message.
	 * @param message the message
	 * @return the response to a call, converted as described in {@link GossipMessenger},
	 * or a {@link java.util.concurrent.CompletionStage} of the response. The response is
	 * ignored if the message is not a call, but the next message always waits for a
	 * returned stage to complete.
	 * @throws Exception if the message cannot be handled; the exception is logged and the
	 * call fails immediately
	 */
	@Nullable Object handle(GossipMessage message) throws Exception;

}
