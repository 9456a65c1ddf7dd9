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
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.net.LocalAddresses;
import org.jspecify.annotations.Nullable;

/**
 * The sockets for datagrams to and from single nodes, of either family. Thread-safe, but
 * for {@link #follow(Collection)}.
 * <p>
 * Those that listen are bound to the cluster's port; broadcasts arrive there too. The one
 * that sends has a port of its own, at which the answers arrive: so that they find one of
 * several nodes on a host.
 */
final class UnicastChannel implements Closeable {

	/**
	 * How often the system is asked at most whose an address is.
	 */
	private static final long ASK_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final int port;

	/**
	 * Whether each IPv6 address needs a socket of its own. On Linux a socket of JDK 17
	 * that is bound to every IPv6 address is given what is sent to IPv6 groups that it
	 * did not join.
	 */
	private final boolean boundByAddress;

	private final DatagramChannel sender;

	private int senderPort;

	private @Nullable String bindFailure;

	private final List<DatagramChannel> listeners = new ArrayList<>();

	/**
	 * By the text of the address and the number of its interface: the same address on
	 * another one, or on one that was made anew, is another one.
	 */
	private final Map<String, DatagramChannel> byAddress = new HashMap<>();

	private volatile long askedAt = System.nanoTime() - ASK_GAP_NANOS;

	private UnicastChannel(Group group, DatagramChannel sender) {
		this.port = group.port();
		this.boundByAddress = group.address() instanceof Inet6Address;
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
	 * Return the sockets that listen from the start to the end.
	 */
	List<DatagramChannel> listeners() {
		return this.listeners;
	}

	DatagramChannel sender() {
		return this.sender;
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
	 * Listen at these addresses of this machine, where that takes sockets of their own.
	 * An address that cannot be bound yet is tried again the next time.
	 * @return the sockets that were opened
	 */
	List<DatagramChannel> follow(Collection<InetAddress> addresses) throws IOException {
		if (!this.boundByAddress) {
			return List.of();
		}
		Set<String> here = addresses.stream().map(UnicastChannel::key).collect(Collectors.toSet());
		for (Map.Entry<String, DatagramChannel> open : this.byAddress.entrySet()) {
			if (!here.contains(open.getKey())) {
				open.getValue().close();
			}
		}
		this.byAddress.keySet().retainAll(here);
		List<DatagramChannel> opened = new ArrayList<>();
		for (InetAddress address : addresses) {
			if (address instanceof Inet6Address && !this.byAddress.containsKey(key(address))) {
				try {
					DatagramChannel listener = listen(address);
					this.byAddress.put(key(address), listener);
					opened.add(listener);
				}
				catch (SocketException ex) {
					// It went away, or its uniqueness is still being checked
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
		if (this.sender.send(ByteBuffer.wrap(datagram), destination) == 0) {
			throw new IOException("the send buffer is full");
		}
	}

	/**
	 * Say whether a datagram came from here. The sending socket has no address of its
	 * own: the system gives each datagram the one that fits its destination.
	 * @param source where it came from
	 * @param here the addresses of this machine when it was last looked at. Only of
	 * others the system is asked, and seldom, as that takes up to some hundred
	 * microseconds: anybody can send from that port
	 */
	boolean isOwn(InetSocketAddress source, List<InetAddress> here) {
		return source.getPort() == this.senderPort && (source.getAddress().isLoopbackAddress()
				|| here.contains(source.getAddress()) || isNew(source.getAddress()));
	}

	private boolean isNew(InetAddress address) {
		long now = System.nanoTime();
		if (now - this.askedAt < ASK_GAP_NANOS) {
			return false;
		}
		this.askedAt = now;
		return LocalAddresses.contain(address);
	}

	@Override
	public void close() throws IOException {
		this.sender.close();
		for (DatagramChannel listener : this.listeners) {
			listener.close();
		}
		for (DatagramChannel listener : this.byAddress.values()) {
			listener.close();
		}
	}

	/**
	 * Only now: the system could have given it the cluster's port.
	 */
	private void bindSender() throws IOException {
		this.sender.bind(new InetSocketAddress(0));
		// In blocking mode a thread that was interrupted would close it for all.
		this.sender.configureBlocking(false);
		this.senderPort = ((InetSocketAddress) this.sender.getLocalAddress()).getPort();
	}

	/**
	 * The family of the group must be there. The other one need not. A port that is taken
	 * is fatal unless multicast can still be received on it.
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
			// This machine has one family only, or another program has the port there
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
