package io.macula.gossip;

import java.util.concurrent.Executor;

/**
 * What a call to all instances needs beyond the API. It is the messenger's task, because
 * a decorator of the service passes that on.
 */
@Internal
public interface CallAllSupport {

	/**
	 * Return the threads for the calls that have waited until their node has joined.
	 * @return the executor, which may run the application's code
	 */
	Executor delayedCallExecutor();

	/**
	 * Return whether a node that is down had said that it was leaving.
	 * @param node the node
	 * @return whether it has stopped in order
	 */
	boolean hasLeft(NodeName node);

}
