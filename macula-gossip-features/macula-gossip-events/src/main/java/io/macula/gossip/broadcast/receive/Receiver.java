package io.macula.gossip.broadcast.receive;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Item;

/**
 * The feature that consumes a channel's items. It is called on the channel's own thread,
 * in order.
 */
public interface Receiver {

	void received(NodeName sender, Item item);

	/**
	 * Some items of a sender will never arrive.
	 * @param sender the sender
	 * @param count how many
	 */
	void missed(NodeName sender, long count);

	/**
	 * An unknown number of a sender's items may have been lost, because it was lost and
	 * has been replaced.
	 * @param sender the sender
	 */
	default void mayHaveMissed(NodeName sender) {
		missed(sender, 1);
	}

	/**
	 * Items were sent while this application was starting.
	 * @param sender the first node that has said so
	 */
	default void missedWhileStarting(NodeName sender) {
		mayHaveMissed(sender);
	}

	/**
	 * A node went down. What it had delivered has been received.
	 * @param node the node
	 */
	default void disconnected(GossipNode node) {
	}

	/**
	 * The application is stopping; what is sent now still goes out. Called on the
	 * stopping thread.
	 */
	default void stopping() {
	}

	/**
	 * Wait for work that was passed on to other threads. Called on any thread.
	 * @param deadline when to give up, as a {@link System#nanoTime()}
	 */
	default void awaitIdle(long deadline) throws InterruptedException {
	}

	/**
	 * A receiver that tracks how far each sender's items have arrived.
	 */
	interface Positioned extends Receiver {

		/**
		 * A sender's items up to a number have been received, or reported as missed.
		 */
		void reached(NodeName sender, long stream, long count);

	}

}
