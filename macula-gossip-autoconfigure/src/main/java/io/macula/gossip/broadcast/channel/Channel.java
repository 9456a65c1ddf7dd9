package io.macula.gossip.broadcast.channel;

import java.util.Locale;

/**
 * The channels, each of which carries one kind of item.
 */
public enum Channel {

	/**
	 * The application's own events.
	 */
	EVENTS,

	/**
	 * Cache evictions.
	 */
	CACHES,

	/**
	 * Spring Cloud Bus.
	 */
	BUS;

	/**
	 * The logger of all channels.
	 */
	public static final String LOGGER = "io.macula.gossip.broadcast.Broadcast";

	/**
	 * The capacity of an outbox or an inbox, in bytes.
	 */
	public static final int MAX_QUEUE_BYTES = 8 * 1024 * 1024;

	public String label() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Return the name of the registered process that receives this channel's batches.
	 */
	public String process() {
		return "macula_gossip_" + label();
	}

}
