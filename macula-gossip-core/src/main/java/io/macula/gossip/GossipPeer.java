package io.macula.gossip;

import java.net.InetSocketAddress;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Snapshot of a peer to which announcements are sent by unicast.
 *
 * @param name the host name or address, as configured
 * @param addresses the resolved addresses; empty while the name is unresolved
 * @param lastError a description of the problem with this peer; {@code null} if there is
 * none
 */
public record GossipPeer(String name, List<InetSocketAddress> addresses, @Nullable String lastError) {

	/**
	 * Create a peer.
	 */
	public GossipPeer {
		addresses = List.copyOf(addresses);
	}

}
