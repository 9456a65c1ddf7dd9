package io.macula.gossip.broadcast.channel;

import java.util.Set;

/**
 * The rules and the log wording that differ between channels.
 *
 * @param subject how a log message names one item, with {@code %s} for its name
 * @param items what log messages call several items
 * @param options what applies to this channel
 */
public record ChannelPolicy(String subject, String items, Set<Option> options) {

	/**
	 * Return the policy for events that listeners handle.
	 */
	public static ChannelPolicy forEvents(String items) {
		return new ChannelPolicy("The event '%s'", items, Set.of(Option.MATTERS_AT_SHUTDOWN));
	}

	public boolean has(Option option) {
		return this.options.contains(option);
	}

	/**
	 * A rule that only some channels have.
	 */
	public enum Option {

		/**
		 * Items that were published before a node first connected count as missed by it.
		 * All nodes then get the same numbering.
		 */
		COUNTS_EARLIER_ITEMS,

		/**
		 * The receiver is notified of nodes that go down.
		 */
		REPORTS_DISCONNECTS,

		/**
		 * An item that a stopping node cannot handle is refused or logged, rather than
		 * ignored.
		 */
		MATTERS_AT_SHUTDOWN

	}

}
