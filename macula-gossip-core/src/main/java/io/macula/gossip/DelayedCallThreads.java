package io.macula.gossip;

import java.util.concurrent.Executor;

/**
 * A messenger that has threads for the calls which have waited until their node has
 * joined. It is the messenger's task, because a decorator of the service passes that on.
 */
@Internal
public interface DelayedCallThreads {

	/**
	 * Return the executor, which may run the application's code.
	 * @return the executor
	 */
	Executor delayedCallExecutor();

}
