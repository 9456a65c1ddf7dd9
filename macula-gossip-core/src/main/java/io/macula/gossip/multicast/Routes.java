package io.macula.gossip.multicast;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

import org.jspecify.annotations.Nullable;

/**
 * Queries the routing table. Connecting a datagram socket sends nothing.
 */
final class Routes {

	private Routes() {
	}

	/**
	 * Return the address that the system would send from, or {@code null} if it has no
	 * route.
	 */
	static @Nullable InetAddress sourceFor(InetAddress destination) {
		ProtocolFamily family = (destination instanceof Inet4Address) ? StandardProtocolFamily.INET
				: StandardProtocolFamily.INET6;
		try (DatagramChannel channel = DatagramChannel.open(family)) {
			channel.setOption(StandardSocketOptions.SO_BROADCAST, true);
			channel.connect(new InetSocketAddress(destination, 9));
			return ((InetSocketAddress) channel.getLocalAddress()).getAddress();
		}
		catch (IOException | UnsupportedOperationException ex) {
			return null;
		}
	}

}
