package io.macula.gossip;

import java.net.InetAddress;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Snapshot of a network interface on which announcements are sent and received.
 *
 * @param name name of the interface, such as {@code eth0}
 * @param address this node's address on the interface, which is the source address of its
 * announcements
 * @param reason a description of why the interface was selected
 * @param ownHeardAt when this node last received one of its own announcements on the
 * interface, by the local clock; {@code null} if it never has
 * @param lastError a description of why the last announcement could not be sent on the
 * interface; {@code null} if it was sent
 */
public record GossipInterface(String name, InetAddress address, String reason, @Nullable Instant ownHeardAt,
		@Nullable String lastError) {

}
