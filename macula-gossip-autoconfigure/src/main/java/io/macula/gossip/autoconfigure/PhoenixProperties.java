package io.macula.gossip.autoconfigure;

import org.jspecify.annotations.Nullable;

/**
 * Configuration properties for Phoenix.PubSub.
 */
public class PhoenixProperties {

	/**
	 * Name of the Phoenix.PubSub to join, such as "MyApp.PubSub". If not set, none is
	 * joined.
	 */
	private @Nullable String pubsub;

	public @Nullable String getPubsub() {
		return this.pubsub;
	}

	public void setPubsub(@Nullable String pubsub) {
		this.pubsub = pubsub;
	}

}
