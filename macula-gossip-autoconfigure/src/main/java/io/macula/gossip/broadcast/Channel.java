package io.macula.gossip.broadcast;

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
