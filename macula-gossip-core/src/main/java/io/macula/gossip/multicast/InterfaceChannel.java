package io.macula.gossip.multicast;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The sockets of one interface. Thread-safe.
 * <p>
 * The receiver is bound to the group address and joins the group on the interface, so it
 * receives only group traffic. The sender is bound to this node's address on the
 * interface. This fixes the source address, and the source port distinguishes this node's
 * announcements from those of other nodes.
 */
public final class InterfaceChannel implements Closeable, AnnouncementChannel.Sender {

	static final int RECEIVE_BUFFER_BYTES = 1 << 20;

	private final InterfaceBinding binding;

	private final Origin origin;

	private final InetSocketAddress destination;

	private final @Nullable DatagramChannel receiver;

	private final DatagramChannel sender;

	private final InetSocketAddress localAddress;

	/**
	 * Whether the interface is a tunnel without multicast, such as WireGuard's, on which
	 * every send to the group would fail.
	 */
	private final boolean unicastOnly;

	private InterfaceChannel(InterfaceBinding binding, InetSocketAddress destination,
			@Nullable DatagramChannel receiver, DatagramChannel sender, InetSocketAddress localAddress,
			boolean unicastOnly) {
		this.unicastOnly = unicastOnly;
		this.binding = binding;
		this.origin = new Origin(true, binding);
		this.destination = destination;
		this.receiver = receiver;
		this.sender = sender;
		this.localAddress = localAddress;
	}

	static InterfaceChannel open(Group group, InterfaceBinding binding) throws IOException {
		NetworkInterface networkInterface = NetworkInterface.getByName(binding.name());
		if (networkInterface == null || networkInterface.getIndex() != binding.index()) {
			throw new IOException("the interface no longer exists");
		}
		InetSocketAddress destination = group.on(networkInterface);
		boolean unicastOnly = networkInterface.isPointToPoint() && !networkInterface.supportsMulticast();
		DatagramChannel receiver = group.isBroadcast() ? null : openReceiver(group, destination, networkInterface);
		try {
			DatagramChannel sender = openSender(group, binding.address(), networkInterface);
			return new InterfaceChannel(binding, destination, receiver, sender,
					(InetSocketAddress) sender.getLocalAddress(), unicastOnly);
		}
		catch (IOException | RuntimeException ex) {
			if (receiver != null) {
				receiver.close();
			}
			throw ex;
		}
	}

	@Override
	public InterfaceBinding binding() {
		return this.binding;
	}

	/**
	 * Send a datagram to the group.
	 * @param datagram the bytes to send
	 * @throws java.nio.channels.ClosedChannelException if the interface is no longer used
	 * @throws IOException if the datagram cannot be sent
	 */
	@Override
	public void send(byte[] datagram) throws IOException {
		if (!this.unicastOnly) {
			send(null, datagram);
		}
	}

	/**
	 * Send a datagram.
	 * @param to the destination, or {@code null} for the group
	 * @param datagram the bytes to send
	 */
	void send(@Nullable InetSocketAddress to, byte[] datagram) throws IOException {
		if (this.sender.send(ByteBuffer.wrap(datagram), (to != null) ? to : this.destination) == 0) {
			throw new IOException("the send buffer is full");
		}
	}

	/**
	 * Return the origin of the datagrams that this channel sends.
	 */
	Origin origin() {
		return this.origin;
	}

	/**
	 * Return the source address of the datagrams that this channel sends.
	 */
	InetSocketAddress localAddress() {
		return this.localAddress;
	}

	/**
	 * Return the multicast receiver, or {@code null} in broadcast mode, where datagrams
	 * arrive at the wildcard socket.
	 */
	@Nullable DatagramChannel receiver() {
		return this.receiver;
	}

	/**
	 * Return the sending socket, which also receives the unicast datagrams addressed to
	 * it.
	 */
	DatagramChannel sender() {
		return this.sender;
	}

	/**
	 * Return all sockets that can receive.
	 */
	List<DatagramChannel> sockets() {
		return (this.receiver != null) ? List.of(this.receiver, this.sender) : List.of(this.sender);
	}

	@Override
	public void close() throws IOException {
		this.sender.close();
		if (this.receiver != null) {
			this.receiver.close();
		}
	}

	private static DatagramChannel openReceiver(Group group, InetSocketAddress destination,
			NetworkInterface networkInterface) throws IOException {
		DatagramChannel receiver = DatagramChannel.open(group.family());
		try {
			receiver.setOption(StandardSocketOptions.SO_REUSEADDR, true);
			receiver.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
			receiver.bind(Group.bindAddress(destination));
			receiver.join(group.address(), networkInterface);
			receiver.configureBlocking(false);
			return receiver;
		}
		catch (IOException | RuntimeException ex) {
			receiver.close();
			throw ex;
		}
	}

	private static DatagramChannel openSender(Group group, InetAddress address, NetworkInterface networkInterface)
			throws IOException {
		DatagramChannel sender = DatagramChannel.open(group.family());
		try {
			sender.bind(new InetSocketAddress(address, 0));
			// In blocking mode, an interrupted thread would close the socket for all
			// threads
			sender.configureBlocking(false);
			if (group.isBroadcast()) {
				sender.setOption(StandardSocketOptions.SO_BROADCAST, true);
			}
			else {
				sender.setOption(StandardSocketOptions.IP_MULTICAST_IF, networkInterface);
				sender.setOption(StandardSocketOptions.IP_MULTICAST_TTL, group.ttl());
				sender.setOption(StandardSocketOptions.IP_MULTICAST_LOOP, true);
			}
			return sender;
		}
		catch (IOException | RuntimeException ex) {
			sender.close();
			throw ex;
		}
	}

}
