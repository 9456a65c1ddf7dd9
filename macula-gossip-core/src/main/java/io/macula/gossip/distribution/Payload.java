package io.macula.gossip.distribution;

import io.macula.gossip.etf.Term;

/**
 * An outgoing message that is encoded to suit its destination node.
 */
@FunctionalInterface
public interface Payload {

	/**
	 * Encode the message. Called at most once, on the sending thread, before the send
	 * returns.
	 * @param typed whether the other node can read typed values, as JVM nodes can
	 * @return the message
	 * @throws IllegalArgumentException if the message cannot be encoded
	 */
	Term encode(boolean typed);

}
