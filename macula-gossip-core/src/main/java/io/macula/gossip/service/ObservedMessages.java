package io.macula.gossip.service;

import io.macula.gossip.Internal;
import io.macula.gossip.message.MessageObserver;

/**
 * Installs an observer for the messages of a cluster. Not intended for application code.
 *
 * @deprecated since 0.7.6 in favor of {@link ServiceHooks#observeMessages}
 */
@Deprecated(since = "0.7.6")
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
		ServiceHooks.observeMessages(builder, observer);
	}

}
