package io.macula.gossip.announcement;

import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * A wire format of announcements. Immutable and thread-safe.
 */
public interface AnnouncementFormat {

	/**
	 * The maximum size of a datagram in any format. A name has at most 255 characters of
	 * up to four bytes each, and the other fields need far less than the remainder.
	 */
	int MAX_BYTES = 1200;

	/**
	 * Encode a node's announcement.
	 * @param node the node
	 * @param linkPort the TCP port on which it accepts links, 1 to 65535, or 0 to omit
	 * it; formats without a port field always omit it
	 * @return the bytes to send
	 */
	byte[] announcement(NodeName node, int linkPort);

	/**
	 * Encode a node's announcement without a link port.
	 * @param node the node
	 * @return the bytes to send
	 */
	default byte[] announcement(NodeName node) {
		return announcement(node, 0);
	}

	/**
	 * Encode one round of a node's announcements.
	 * @param node the node
	 * @param linkPort as for {@link #announcement(NodeName, int)}
	 * @return supplies the bytes for each destination
	 */
	default Supplier<byte[]> forEachDestination(NodeName node, int linkPort) {
		byte[] datagram = announcement(node, linkPort);
		return () -> datagram;
	}

	/**
	 * Encode a node's leave message.
	 * @param node the node
	 * @param epochMillis the current time, in milliseconds since 1970-01-01T00:00Z
	 * @return the bytes to send, or {@code null} if the format has no leave message
	 */
	byte @Nullable [] leave(NodeName node, long epochMillis);

	/**
	 * Create a decoder for one receiving thread.
	 * @return a new decoder
	 */
	AnnouncementDecoder newDecoder();

}
