package io.macula.gossip.broadcast.channel;

import java.util.Locale;

/**
 * The kinds of broadcast.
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
	 * What the queue of one sender or receiver holds.
	 */
	public static final int MAX_QUEUE_BYTES = 8 * 1024 * 1024;

	public String label() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Return the registered name that receives it.
	 */
	public String process() {
		return "macula_gossip_" + label();
	}

}
