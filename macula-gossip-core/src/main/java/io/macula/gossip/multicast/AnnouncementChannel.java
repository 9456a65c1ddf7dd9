package io.macula.gossip.multicast;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Sends and receives group and unicast datagrams. {@link GroupChannel} uses sockets; the
 * implementation for tests works in memory. Thread-safe.
 */
public interface AnnouncementChannel extends Closeable {

	/**
	 * Poll the network interfaces.
	 * @return the current state of the network
	 */
	NetworkState poll();

	/**
	 * Prefer the interface that reaches the given hosts, starting with the next poll.
	 * @param peers the addresses of the configured peers
	 */
	default void preferRoutesTo(Set<InetAddress> peers) {
	}

	/**
	 * Start using the interfaces that the last poll found.
	 */
	void activate();

	/**
	 * Return a group sender for each interface in use.
	 * @return an immutable list, possibly empty
	 */
	List<? extends Sender> interfaces();

	/**
	 * Send a datagram to the group on each interface in use, ignoring I/O errors.
	 * @param datagram the bytes to send
	 */
	default void sendToGroup(byte[] datagram) {
		for (Sender sender : interfaces()) {
			try {
				sender.send(datagram);
			}
			catch (IOException ex) {
				// The other interfaces may still work
			}
		}
	}

	/**
	 * Send a datagram to one node.
	 * @param destination address and port of the node
	 * @param datagram the bytes to send
	 * @throws IOException if the datagram cannot be sent
	 */
	void send(InetSocketAddress destination, byte[] datagram) throws IOException;

	/**
	 * Reply to the datagram being handled by the path on which it arrived: to its sender,
	 * or to the group on the same interface. May be called only from within a
	 * {@link GroupChannel.Handler}.
	 * @param source the source of the datagram being handled
	 * @param datagram the bytes to send
	 * @throws IOException if the datagram cannot be sent
	 */
	void reply(InetSocketAddress source, byte[] datagram) throws IOException;

	/**
	 * Make later {@link #send} calls to the source of the datagram being handled use the
	 * port at which that datagram arrived. May be called only from within a
	 * {@link GroupChannel.Handler}.
	 * @param source the source of the datagram being handled
	 */
	default void keepReplyPath(InetSocketAddress source) {
	}

	/**
	 * Wait for datagrams and pass the available ones to the handler. Returns without any
	 * after {@link #wakeUp()} or on timeout.
	 * @param buffer the buffer that is reused for each datagram; a longer datagram is
	 * truncated
	 * @param timeout how long to wait for the first datagram, at least one millisecond
	 * @param handler called on the current thread for each datagram
	 * @return the failure of an individual socket, or {@code null}
	 * @throws ClosedChannelException if the channel is closed
	 * @throws IOException if the system reports an error
	 */
	@Nullable IOException receive(ByteBuffer buffer, Duration timeout, GroupChannel.Handler handler) throws IOException;

	/**
	 * Make a blocked {@link #receive} return.
	 */
	void wakeUp();

	/**
	 * Return whether a local address belongs to a selected interface, as of the last
	 * poll. Does not block.
	 * @param address the local address
	 * @return whether its interface is selected
	 */
	boolean isSelected(InetAddress address);

	/**
	 * Return why this channel receives no unicast datagrams at the cluster's port.
	 * @return the reason as a sentence, or {@code null} if unicast works
	 */
	default @Nullable String unicastFailure() {
		return null;
	}

	/**
	 * Send to some peers from a new source port, for which a NAT makes a new entry.
	 * @param peers all configured peers
	 * @param silent those that need the new port
	 * @throws IOException if no socket can be opened
	 */
	default void renewSourcePort(Set<InetSocketAddress> peers, Set<InetSocketAddress> silent) throws IOException {
	}

	/**
	 * Sends to the group on one interface.
	 */
	interface Sender {

		/**
		 * Return the interface.
		 * @return the interface and this node's address on it
		 */
		InterfaceBinding binding();

		/**
		 * Send a datagram to the group.
		 * @param datagram the bytes to send
		 * @throws IOException if the datagram cannot be sent
		 */
		void send(byte[] datagram) throws IOException;

	}

}
