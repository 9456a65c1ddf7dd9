package io.macula.gossip.distribution;

import java.net.InetAddress;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * Handles the messages for a locally registered name. Called on the executor of the
 * {@link DistributionSettings}, for one message per name at a time, in order of arrival.
 */
@FunctionalInterface
public interface MessageHandler {

	/**
	 * Handle a message.
	 * @param message the message
	 * @return the response to a call, where {@code null} becomes the atom {@code
	 * undefined}; ignored for other messages
	 * @throws Exception if handling fails; the exception is logged, and a call fails
	 * immediately
	 */
	@Nullable Term handle(Message message) throws Exception;

	/**
	 * Handle a message on the link's reader thread, if that is possible without blocking.
	 * Called only while no earlier message is queued, and concurrently for different
	 * links.
	 * @param message the message
	 * @return the response, or {@code null} to have the message queued
	 */
	default @Nullable Term tryHandle(Message message) {
		return null;
	}

	/**
	 * Return whether a node may send to this handler. Called on the link's reader thread,
	 * before the message is decoded.
	 * @param sender the node
	 * @param address its address on the link
	 * @return {@code false} to drop the message, and fail its call
	 */
	default boolean accepts(NodeName sender, InetAddress address) {
		return true;
	}

	/**
	 * Note that a message for this handler was dropped before it was decoded. Called on
	 * the link's reader thread.
	 * @param sender the node that sent it
	 * @param why the reason
	 */
	default void dropped(NodeName sender, String why) {
	}

	/**
	 * Return whether this handler has stopped. Callers are then notified that the process
	 * has ended.
	 * @return whether it has stopped
	 */
	default boolean isStopped() {
		return false;
	}

	/**
	 * Run a batch of consecutive messages. Called on the thread that then calls
	 * {@link #handle} for each, so an implementation can wait here for other work to
	 * finish.
	 * @param messages handles the messages, and never throws
	 */
	default void runBatch(Runnable messages) {
		messages.run();
	}

}
