package io.macula.gossip.multicast;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The sockets at which recent unicast announcements arrived, by their source. A stateful
 * firewall or NAT lets a reply through only if it comes from the port that was addressed.
 * Thread-safe.
 */
final class ReplyPaths {

	private static final int MAX_SOURCES = 4096;

	private final Map<InetSocketAddress, ReceiveSockets.ReplyPath> paths = new LinkedHashMap<>();

	synchronized void put(InetSocketAddress source, ReceiveSockets.ReplyPath path) {
		this.paths.remove(source);
		this.paths.put(source, path);
		if (this.paths.size() > MAX_SOURCES) {
			this.paths.remove(this.paths.keySet().iterator().next());
		}
	}

	/**
	 * Send a datagram as a reply.
	 * @return {@code false} if no open socket has received from the destination
	 */
	boolean send(InetSocketAddress destination, byte[] datagram) throws IOException {
		ReceiveSockets.ReplyPath path = get(destination);
		try {
			if (path != null) {
				path.send(destination, datagram);
			}
			return path != null;
		}
		catch (ClosedChannelException ex) {
			// The socket's address was removed
			return false;
		}
	}

	private synchronized ReceiveSockets.@Nullable ReplyPath get(InetSocketAddress destination) {
		return this.paths.get(destination);
	}

}
