package io.macula.gossip.broadcast.channel;

/**
 * A channel, which carries one kind of item.
 *
 * @param label its name in meters and on the wire
 */
public record Channel(String label) {

	/**
	 * The application's own events.
	 */
	public static final Channel EVENTS = new Channel("events");

	/**
	 * The logger of all channels.
	 */
	public static final String LOGGER = "io.macula.gossip.broadcast.Broadcast";

	/**
	 * The capacity of an outbox or an inbox, in bytes.
	 */
	public static final int MAX_QUEUE_BYTES = 8 * 1024 * 1024;

	/**
	 * Return the name of the registered process that receives this channel's batches.
	 */
	public String process() {
		return "macula_gossip_" + this.label;
	}

}
