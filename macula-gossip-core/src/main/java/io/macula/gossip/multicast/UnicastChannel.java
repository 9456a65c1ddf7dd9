package io.macula.gossip.multicast;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.net.LocalAddresses;
import org.jspecify.annotations.Nullable;

/**
 * The IPv4 and IPv6 sockets for unicast datagrams. Thread-safe, except for
 * {@link #updateListeners(Collection)}.
 * <p>
 * The listeners are bound to the cluster's port, and also receive broadcasts. The sender
 * has its own ephemeral port, so replies reach the right node when several share a host.
 */
final class UnicastChannel implements Closeable {

	/**
	 * Minimum interval between system queries for whether an address is local.
	 */
	private static final long QUERY_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final int port;

	/**
	 * Whether each IPv6 address needs its own socket. With JDK 17 on Linux, a socket
	 * bound to the IPv6 wildcard address receives traffic for IPv6 groups that it did not
	 * join.
	 */
	private final boolean boundByAddress;

	/**
	 * Whether each IPv4 address needs its own socket, beside the wildcard listeners.
	 */
	private final boolean ipv4BoundByAddress;

	private final DatagramChannel sender;

	private final SourcePorts renewed = new SourcePorts();

	private int senderPort;

	private @Nullable String bindFailure;

	private final List<DatagramChannel> listeners = new ArrayList<>();

	/**
	 * Listeners keyed by address and interface index. The same address on another
	 * interface, or on a recreated one, needs a new socket.
	 */
	private final Map<String, DatagramChannel> byAddress = new HashMap<>();

	private volatile long queriedAt = System.nanoTime() - QUERY_INTERVAL_NANOS;

	private UnicastChannel(Group group, DatagramChannel sender) {
		this.port = group.port();
		this.boundByAddress = group.address() instanceof Inet6Address;
		this.ipv4BoundByAddress = group.bindsIpv4Wildcard();
		this.sender = sender;
	}

	/**
	 * Open the sockets.
	 * @throws GossipConfigurationException if the port cannot be bound
	 */
	static UnicastChannel open(Group group) throws IOException {
		UnicastChannel channel = new UnicastChannel(group, DatagramChannel.open());
		try {
			channel.listen(group);
			channel.bindSender();
			return channel;
		}
		catch (IOException | RuntimeException ex) {
			channel.close();
			throw ex;
		}
	}

	/**
	 * Return the listeners that stay open for the lifetime of this channel.
	 */
	List<DatagramChannel> listeners() {
		return this.listeners;
	}

	DatagramChannel sender() {
		return this.sender;
	}

	SourcePorts renewed() {
		return this.renewed;
	}

	int senderPort() {
		return this.senderPort;
	}

	/**
	 * Return why the cluster's port could not be bound for unicast, or {@code null} if it
	 * is bound.
	 */
	@Nullable String bindFailure() {
		return this.bindFailure;
	}

	/**
	 * Update the per-address listeners, if they are needed, to match the given local
	 * addresses. An address that cannot be bound yet is retried on the next call.
	 * @return the sockets that were opened
	 */
	List<DatagramChannel> updateListeners(Collection<InetAddress> addresses) throws IOException {
		if (!this.boundByAddress && !this.ipv4BoundByAddress) {
			return List.of();
		}
		Set<String> localAddresses = addresses.stream().map(UnicastChannel::key).collect(Collectors.toSet());
		for (Map.Entry<String, DatagramChannel> open : this.byAddress.entrySet()) {
			if (!localAddresses.contains(open.getKey())) {
				open.getValue().close();
			}
		}
		this.byAddress.keySet().retainAll(localAddresses);
		List<DatagramChannel> opened = new ArrayList<>();
		for (InetAddress address : addresses) {
			boolean needed = (address instanceof Inet6Address) ? this.boundByAddress : this.ipv4BoundByAddress;
			if (needed && !this.byAddress.containsKey(key(address))) {
				try {
					DatagramChannel listener = listen(address);
					this.byAddress.put(key(address), listener);
					opened.add(listener);
				}
				catch (SocketException ex) {
					// The address was removed, or duplicate address detection is still
					// running
				}
			}
		}
		return opened;
	}

	private static String key(InetAddress address) {
		int scope = (address instanceof Inet6Address scoped) ? scoped.getScopeId() : 0;
		return address.getHostAddress() + " " + scope;
	}

	void send(InetSocketAddress destination, byte[] datagram) throws IOException {
		DatagramChannel socket = Objects.requireNonNullElse(this.renewed.socketFor(destination), this.sender);
		if (socket.send(ByteBuffer.wrap(datagram), destination) == 0) {
			throw new IOException("the send buffer is full");
		}
	}

	/**
	 * Return whether this channel sent a datagram. The sender is bound to the wildcard
	 * address, so the system chooses the source address for each destination.
	 * @param source the source address of the datagram
	 * @param localAddresses the local addresses at the last poll; other addresses need a
	 * system query, which is rate-limited because it takes up to a few hundred
	 * microseconds and any host can send from the same port number
	 */
	boolean isOwn(InetSocketAddress source, List<InetAddress> localAddresses) {
		return (source.getPort() == this.senderPort || this.renewed.includes(source.getPort()))
				&& (source.getAddress().isLoopbackAddress() || localAddresses.contains(source.getAddress())
						|| isNewLocalAddress(source.getAddress()));
	}

	private boolean isNewLocalAddress(InetAddress address) {
		long now = System.nanoTime();
		if (now - this.queriedAt < QUERY_INTERVAL_NANOS) {
			return false;
		}
		this.queriedAt = now;
		return LocalAddresses.isLocal(address);
	}

	@Override
	public void close() throws IOException {
		this.sender.close();
		this.renewed.close();
		for (DatagramChannel listener : this.listeners) {
			listener.close();
		}
		for (DatagramChannel listener : this.byAddress.values()) {
			listener.close();
		}
	}

	/**
	 * Bind the sender. This must follow the listeners, or the system could assign it the
	 * cluster's port.
	 */
	private void bindSender() throws IOException {
		this.sender.bind(new InetSocketAddress(0));
		// In blocking mode, an interrupted thread would close the socket for all threads
		this.sender.configureBlocking(false);
		this.senderPort = ((InetSocketAddress) this.sender.getLocalAddress()).getPort();
	}

	/**
	 * Bind the listeners. The group's address family is required, and the other is
	 * optional. A port that is in use is fatal unless multicast can still be received on
	 * it.
	 */
	private void listen(Group group) throws IOException {
		InetAddress any = InetAddress.getByAddress(new byte[4]);
		InetAddress anyIpv6 = InetAddress.getByAddress(new byte[16]);
		try {
			DatagramChannel listener = listen(this.boundByAddress ? anyIpv6 : any);
			if (this.boundByAddress) {
				listener.close();
			}
			else {
				this.listeners.add(listener);
			}
		}
		catch (BindException ex) {
			this.bindFailure = "UDP port %d cannot be bound: %s.".formatted(this.port, ex.getMessage());
			if (group.isBroadcast() || !group.canBind()) {
				throw new GossipConfigurationException("port", this.bindFailure,
						"Another program may be using the port without SO_REUSEADDR. Stop that program, or set a "
								+ "different macula.gossip.port on every node.",
						ex);
			}
		}
		try {
			this.listeners.add(listen(this.boundByAddress ? any : anyIpv6));
		}
		catch (UnsupportedOperationException | SocketException ex) {
			// This machine has only one address family, or another program uses the port
			// in the other family
		}
	}

	private DatagramChannel listen(InetAddress address) throws IOException {
		DatagramChannel listener = DatagramChannel
			.open((address instanceof Inet6Address) ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
		try {
			listener.setOption(StandardSocketOptions.SO_REUSEADDR, true);
			listener.setOption(StandardSocketOptions.SO_RCVBUF, InterfaceChannel.RECEIVE_BUFFER_BYTES);
			listener.bind(new InetSocketAddress(address, this.port));
			listener.configureBlocking(false);
			return listener;
		}
		catch (IOException | RuntimeException ex) {
			listener.close();
			throw ex;
		}
	}

}
