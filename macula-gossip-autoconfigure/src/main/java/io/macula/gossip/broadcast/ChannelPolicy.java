package io.macula.gossip.broadcast;

/**
 * How a {@link Broadcast} treats the items of its channel.
 *
 * @param subject how a message begins that names one item, with {@code %s} for its name
 * @param items what messages call several items
 * @param countsEarlierItems whether a node that connects for the first time has missed
 * what was published before
 * @param reportsDisconnects whether the receiver is notified of nodes that go down
 * @param mattersAtShutdown whether an item that a stopping node cannot handle is refused
 * or logged, rather than ignored
 */
public record ChannelPolicy(String subject, String items, boolean countsEarlierItems, boolean reportsDisconnects,
		boolean mattersAtShutdown) {

	/**
	 * Return the policy for events that listeners handle.
	 */
	public static ChannelPolicy forEvents(String items) {
		return new ChannelPolicy("The event '%s'", items, false, false, true);
	}

}
