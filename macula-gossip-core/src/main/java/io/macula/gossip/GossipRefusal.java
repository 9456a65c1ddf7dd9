package io.macula.gossip;

import java.net.InetAddress;
import java.time.Instant;

/**
 * Summary of the datagrams from one host that were rejected for the same reason.
 *
 * @param reason the reason for the rejection
 * @param source the source address
 * @param count the number of datagrams
 * @param lastAt when the last datagram was received, by the local clock
 * @param explanation a description of the problem and how to fix it
 */
public record GossipRefusal(AnnouncementResult reason, InetAddress source, long count, Instant lastAt,
		String explanation) {

}
