package io.macula.gossip.service;

import io.macula.gossip.Internal;
import io.macula.gossip.message.MessageObserver;

/**
 * Lets the auto-configuration install an observer for the messages of a cluster. Not
 * intended for application code.
 */
@Internal
public final class ObservedMessages {

	private ObservedMessages() {
	}

	/**
	 * Observe the messages of the services that a builder builds.
	 * @param observer the observer that records metrics and traces
	 * @param builder the builder
	 */
	public static void by(MessageObserver observer, GossipClusterBuilder builder) {
		builder.options.messageObserver = observer;
	}

}
