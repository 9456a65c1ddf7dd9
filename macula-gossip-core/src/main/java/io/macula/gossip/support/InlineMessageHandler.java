package io.macula.gossip.support;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * A handler of this library that can take some messages on the link's reader thread,
 * which saves a hand-off. Such messages keep their order for each node, but those of
 * different nodes are handled concurrently.
 */
public interface InlineMessageHandler extends GossipMessageHandler {

	/**
	 * Handle a message if that needs neither waiting nor the application's code.
	 * @param message the message
	 * @return the response, or {@code null} to have the message queued for
	 * {@link #handle}
	 */
	@Nullable Object tryHandle(GossipMessage message);

	/**
	 * Note that a message for this handler exceeded a limit, and was not decoded.
	 * @param sender the node that sent it
	 * @param why the limit
	 */
	default void dropped(NodeName sender, String why) {
	}

	/**
	 * Note that a message for this handler came from an untrusted node, which is logged
	 * already.
	 */
	default void refused() {
	}

}
