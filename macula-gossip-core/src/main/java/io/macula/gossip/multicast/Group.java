package io.macula.gossip.multicast;

import java.io.File;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;

/**
 * The destination of announcements: a multicast group or the broadcast address.
 *
 * @param address address of the group without a scope, or 255.255.255.255
 * @param port the port
 * @param ttl the time to live: the number of routers that a datagram may cross, plus one
 */
record Group(InetAddress address, int port, int ttl) {

	private static final boolean WINDOWS = File.separatorChar == '\\';

	boolean isBroadcast() {
		return !this.address.isMulticastAddress();
	}

	/**
	 * Return whether this is an IPv6 group with a scope wider than link-local.
	 */
	boolean isWiderThanLink() {
		return this.address instanceof Inet6Address && !isLinkScoped();
	}

	/**
	 * Return whether this group's receivers are bound to the IPv4 wildcard address.
	 * Windows may pass them a unicast datagram, unless another socket is bound to its
	 * address.
	 */
	boolean bindsIpv4Wildcard() {
		return WINDOWS && this.address instanceof Inet4Address && !isBroadcast();
	}

	private boolean isLinkScoped() {
		return this.address.isMCLinkLocal() || this.address.isMCNodeLocal();
	}

	ProtocolFamily family() {
		return (this.address instanceof Inet4Address) ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
	}

	/**
	 * Return the group's socket address for one interface. A link-local or node-local
	 * IPv6 group gets the interface as its scope.
	 */
	InetSocketAddress on(NetworkInterface networkInterface) throws IOException {
		InetAddress scoped = this.address;
		if (scoped instanceof Inet6Address && isLinkScoped()) {
			scoped = Inet6Address.getByAddress(null, scoped.getAddress(), networkInterface.getIndex());
		}
		return new InetSocketAddress(scoped, this.port);
	}

	/**
	 * Return whether a multicast receiver can bind the group's port.
	 */
	boolean canBind() {
		try (DatagramChannel probe = DatagramChannel.open(family())) {
			probe.setOption(StandardSocketOptions.SO_REUSEADDR, true);
			probe.bind(bindAddress(new InetSocketAddress(this.address, this.port)));
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Return the address that a multicast receiver binds. Windows cannot bind a multicast
	 * address, so there it is the wildcard address of the same family.
	 */
	static InetSocketAddress bindAddress(InetSocketAddress group) throws UnknownHostException {
		byte[] wildcard = new byte[group.getAddress().getAddress().length];
		return WINDOWS ? new InetSocketAddress(InetAddress.getByAddress(wildcard), group.getPort()) : group;
	}

}
