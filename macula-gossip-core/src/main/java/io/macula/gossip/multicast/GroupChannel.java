package io.macula.gossip.multicast;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * The socket-based {@link AnnouncementChannel}. It exchanges group datagrams on the
 * selected interfaces that are available, and unicast datagrams with individual nodes.
 * Thread-safe.
 */
public final class GroupChannel implements AnnouncementChannel {

	private final Group group;

	private final UnicastChannel unicast;

	private final RecentLocalAddresses recentAddresses = new RecentLocalAddresses(System::nanoTime);

	private final InterfaceChannels interfaces = new InterfaceChannels(this::openInterface, this.recentAddresses);

	private final InterfaceMonitor monitor;

	private final ReceiveSockets receiveSockets;

	private final ReplyPaths replyPaths = new ReplyPaths();

	private volatile Set<InetAddress> peers = Set.of();

	/**
	 * The local addresses at the last poll.
	 */
	private volatile List<InetAddress> addresses = List.of();

	/**
	 * The local networks at the last poll.
	 */
	private volatile LocalNetworks networks = new LocalNetworks(Map.of());

	/**
	 * The addresses of the interfaces selected at the last poll.
	 */
	private volatile SelectedAddresses selected = new SelectedAddresses(List.of());

	private GroupChannel(Group group, List<String> wanted, UnicastChannel unicast) throws IOException {
		this.group = group;
		this.monitor = new InterfaceMonitor(group, List.copyOf(wanted));
		this.unicast = unicast;
		this.receiveSockets = new ReceiveSockets(this::origin);
	}

	/**
	 * Open a channel. It uses no interface until {@link #poll()} and {@link #activate()}
	 * have been called.
	 * @param group the group, or 255.255.255.255 to broadcast, and the port
	 * @param ttl the number of routers that a datagram may cross, plus one; from 0 to 255
	 * @param wanted names, addresses or networks of the interfaces to use; empty for
	 * automatic selection
	 * @return an open channel
	 * @throws GossipConfigurationException if the port cannot be bound
	 */
	public static GroupChannel open(InetSocketAddress group, int ttl, List<String> wanted) {
		try {
			return open(new Group(group.getAddress(), group.getPort(), ttl), wanted);
		}
		catch (IOException | UnsupportedOperationException ex) {
			throw new GossipConfigurationException("addr",
					"The sockets for %s port %d cannot be opened: %s.".formatted(group.getAddress().getHostAddress(),
							group.getPort(), ex),
					"Set macula.gossip.addr on every node to a group of an IP version that this machine supports.", ex);
		}
	}

	private static GroupChannel open(Group group, List<String> wanted) throws IOException {
		UnicastChannel unicast = UnicastChannel.open(group);
		try {
			GroupChannel channel = new GroupChannel(group, wanted, unicast);
			try {
				for (DatagramChannel listener : unicast.listeners()) {
					channel.register(listener, group.isBroadcast() ? Arrival.GROUP : Arrival.UNICAST);
				}
				channel.register(unicast.sender(), Arrival.ANSWER);
				return channel;
			}
			catch (IOException | RuntimeException ex) {
				channel.close();
				throw ex;
			}
		}
		catch (IOException | RuntimeException ex) {
			unicast.close();
			throw ex;
		}
	}

	/**
	 * Poll the network interfaces. Closes the sockets of interfaces that are gone or no
	 * longer selected, opens those of new interfaces, and retries those that failed to
	 * open. A new interface carries no group traffic until {@link #activate()} is called.
	 * @return the current state of the network
	 */
	@Override
	public synchronized NetworkState poll() {
		List<InterfaceBinding> open = this.interfaces.bindings();
		List<InetAddress> before = this.addresses;
		InterfaceBindings wanted;
		try {
			wanted = this.monitor.poll(open, this.peers);
			updateAddresses();
			this.selected = this.monitor.addressesOf(wanted.interfaces());
		}
		catch (IOException ex) {
			wanted = new InterfaceBindings(open,
					List.of("The interfaces of this machine cannot be listed: %s.".formatted(LogText.messageOf(ex))));
		}
		InterfaceBindings found = this.interfaces.prepare(wanted, System.nanoTime());
		if (!found.interfaces().equals(open) || !this.addresses.equals(before)) {
			// The selector releases a closed socket only at its next select
			this.receiveSockets.wakeUp();
		}
		boolean settled = found.problems().isEmpty() && (!this.monitor.isAutomatic()
				|| found.interfaces().stream().noneMatch((binding) -> binding.address().isLoopbackAddress()));
		return new NetworkState(found.interfaces(), this.addresses, found.problems(), settled);
	}

	@Override
	public void preferRoutesTo(Set<InetAddress> peers) {
		this.peers = peers;
	}

	@Override
	public synchronized void activate() {
		boolean resumed = false;
		for (InterfaceChannel channel : this.interfaces.activate()) {
			for (DatagramChannel socket : channel.sockets()) {
				resumed |= this.receiveSockets.read(socket);
			}
		}
		if (resumed) {
			this.receiveSockets.wakeUp();
		}
	}

	@Override
	public List<InterfaceChannel> interfaces() {
		return this.interfaces.inUse();
	}

	@Override
	public void send(InetSocketAddress destination, byte[] datagram) throws IOException {
		try {
			if (!this.replyPaths.send(destination, datagram)) {
				this.unicast.send(destination, datagram);
			}
		}
		catch (UnsupportedAddressTypeException ex) {
			throw new IOException(
					"this JVM has no IPv6 (remove java.net.preferIPv4Stack if it is set, or use an IPv4 address)", ex);
		}
		catch (RuntimeException ex) {
			throw new IOException(LogText.messageOf(ex), ex);
		}
	}

	@Override
	public synchronized void renewSourcePort(Set<InetSocketAddress> peers, Set<InetSocketAddress> silent)
			throws IOException {
		this.unicast.renewed().renew(peers, silent, silent.isEmpty() ? null : openSender());
	}

	private DatagramChannel openSender() throws IOException {
		DatagramChannel socket = DatagramChannel.open();
		try {
			socket.bind(new InetSocketAddress(0)).configureBlocking(false);
			register(socket, Arrival.ANSWER);
			return socket;
		}
		catch (IOException | ClosedSelectorException ex) {
			socket.close();
			throw new IOException(ex);
		}
	}

	@Override
	public void reply(InetSocketAddress source, byte[] datagram) throws IOException {
		this.receiveSockets.replyPath().send(source, datagram);
	}

	@Override
	public void keepReplyPath(InetSocketAddress source) {
		// A reply to the cluster's port would be treated as an announcement and replied
		// to in turn
		if (source.getPort() != this.group.port()) {
			this.replyPaths.put(source, this.receiveSockets.replyPath());
		}
	}

	/**
	 * Wait for datagrams and pass the available ones to the handler. Returns without any
	 * after {@link #wakeUp()} or on timeout. A socket that fails is suspended for 500 ms,
	 * while the others are still read.
	 * @param buffer the buffer that is reused for each datagram; a longer datagram is
	 * truncated
	 * @param timeout how long to wait for the first datagram, at least one millisecond
	 * @param handler called on the current thread for each datagram
	 * @return the failure of an individual socket, or {@code null}
	 * @throws java.nio.channels.ClosedChannelException if the channel is closed
	 * @throws IOException if the system reports an error
	 */
	@Override
	public @Nullable IOException receive(ByteBuffer buffer, Duration timeout, Handler handler) throws IOException {
		return this.receiveSockets.receive(buffer, timeout, handler);
	}

	@Override
	public void wakeUp() {
		this.receiveSockets.wakeUp();
	}

	@Override
	public boolean isSelected(InetAddress address) {
		return this.selected.contains(address);
	}

	@Override
	public @Nullable String unicastFailure() {
		return this.unicast.bindFailure();
	}

	@Override
	public synchronized void close() throws IOException {
		this.receiveSockets.close();
		this.interfaces.close();
		this.unicast.close();
	}

	/**
	 * Listen on the current local addresses. Removed addresses are remembered, because
	 * datagrams sent from them may still be in flight.
	 */
	private void updateAddresses() throws IOException {
		List<InetAddress> current = this.monitor.addresses();
		for (InetAddress address : this.addresses) {
			if (!current.contains(address)) {
				this.recentAddresses.add(new InetSocketAddress(address, this.unicast.senderPort()));
			}
		}
		this.addresses = current;
		this.networks = this.monitor.networks();
		for (DatagramChannel listener : this.unicast.updateListeners(current)) {
			register(listener, Arrival.UNICAST);
		}
	}

	private Origin origin(InetSocketAddress source) {
		Origin origin = this.interfaces.origin(source);
		if (origin == Origin.OTHER
				&& (this.unicast.isOwn(source, this.addresses) || this.recentAddresses.contains(source))) {
			origin = Origin.OWN;
		}
		return origin;
	}

	/**
	 * Start receiving from a socket. A broadcast arrives at both the IPv4 and the IPv6
	 * socket, and is accepted only at the socket of its own family.
	 */
	private void register(DatagramChannel channel, Arrival arrival) throws IOException {
		boolean ipv6Only = this.group.isBroadcast() && arrival != Arrival.ANSWER
				&& ((InetSocketAddress) channel.getLocalAddress()).getAddress() instanceof Inet6Address;
		this.receiveSockets.add(channel, arrival, (source) -> !ipv6Only || source instanceof Inet6Address);
	}

	private InterfaceChannel openInterface(InterfaceBinding binding) throws IOException {
		InterfaceChannel channel = InterfaceChannel.open(this.group, binding);
		try {
			DatagramChannel receiver = channel.receiver();
			if (receiver != null) {
				int index = binding.index();
				this.receiveSockets.addPaused(receiver, Arrival.GROUP,
						(source) -> !this.group.isWiderThanLink() || this.networks.mayComeFrom(index, source),
						(destination, datagram) -> channel.send(datagram));
			}
			this.receiveSockets.addPaused(channel.sender(), Arrival.DIRECT, (source) -> true,
					(destination, datagram) -> channel.send(destination, datagram));
			return channel;
		}
		catch (IOException | RuntimeException ex) {
			channel.close();
			throw ex;
		}
	}

	/**
	 * How a datagram arrived.
	 */
	public enum Arrival {

		/**
		 * Sent to the group.
		 */
		GROUP,

		/**
		 * Sent by unicast to the cluster's port on this host.
		 */
		UNICAST,

		/**
		 * Sent to this node's unicast source port, in reply to a datagram from it.
		 */
		ANSWER,

		/**
		 * Sent by unicast to the source address and port of this node's group datagrams.
		 */
		DIRECT

	}

	/**
	 * Callback for received datagrams, invoked on the receiving thread.
	 */
	public interface Handler {

		/**
		 * Handle a datagram.
		 * @param datagram the content, from index 0 to the buffer's position; valid only
		 * until this method returns
		 * @param source the source address
		 * @param arrival how the datagram arrived
		 * @param origin whether this node or another one sent it
		 */
		void received(ByteBuffer datagram, InetSocketAddress source, Arrival arrival, Origin origin);

		/**
		 * Called for each datagram read while datagrams arrive faster than they are read,
		 * so that some may be lost.
		 */
		default void overloaded() {
		}

		/**
		 * Return how long datagrams to the group may wait, so that many are read at once.
		 */
		default long readDelayNanos() {
			return 0;
		}

	}

}
