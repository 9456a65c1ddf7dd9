package io.macula.gossip.multicast;

import org.jspecify.annotations.Nullable;

/**
 * Identifies whether this node sent a received datagram. There is one instance per
 * socket, so receiving allocates none.
 *
 * @param own whether the receiving channel sent the datagram itself
 * @param sentBy the interface in use that sent it, or {@code null} if it came from
 * another node, was sent by unicast, or came from a socket that is now closed
 */
public record Origin(boolean own, @Nullable InterfaceBinding sentBy) {

	/**
	 * Sent by another node.
	 */
	public static final Origin OTHER = new Origin(false, null);

	/**
	 * Sent by this node, but not through an interface in use.
	 */
	public static final Origin OWN = new Origin(true, null);

}
