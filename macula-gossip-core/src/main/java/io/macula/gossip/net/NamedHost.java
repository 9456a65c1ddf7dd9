package io.macula.gossip.net;

import java.net.InetAddress;
import java.net.UnknownHostException;

import org.jspecify.annotations.Nullable;

/**
 * The host part of a node name, for comparison with a source address. All addresses of
 * this machine count as one host.
 *
 * @param name a host name or an IP literal
 */
public record NamedHost(String name) {

	/**
	 * Return whether the name is the IP literal of an address. Performs no DNS look-up.
	 * @param source the source address
	 * @return whether the name is that address
	 */
	public boolean isLiteralOf(InetAddress source) {
		return source.equals(IpLiteral.parse(this.name));
	}

	/**
	 * Return the addresses of the host. Blocks for a DNS look-up unless the name is an IP
	 * literal.
	 * @return the addresses, at least one
	 * @throws UnknownHostException if the name cannot be resolved
	 */
	public InetAddress[] addresses() throws UnknownHostException {
		InetAddress literal = IpLiteral.parse(this.name);
		return (literal != null) ? new InetAddress[] { literal } : InetAddress.getAllByName(this.name);
	}

	/**
	 * Return the fix for another node whose name has this host, if it does not resolve.
	 */
	public String adviceIfUnknown() {
		return (this.name.endsWith("\"") || this.name.endsWith("'"))
				? "remove the quotes from macula.gossip.node-name on that node"
				: "add it to DNS or the hosts file, or name that node by its address, which is the default without macula.gossip.node-name or macula.gossip.advertised-host";
	}

	/**
	 * Return a clause that gives this host's address, for a message about its node.
	 */
	public String describe(InetAddress address) {
		return (IpLiteral.parse(IpLiteral.withoutScope(this.name)) != null) ? "its host is " + this.name
				: "its host '%s' is %s".formatted(this.name, address.getHostAddress());
	}

	/**
	 * Describe a dialled port for a message that names the node. The address is left out
	 * if the node's name already has it.
	 */
	public String describePort(InetAddress address, int port) {
		return "TCP port " + port + (isLiteralOf(address) ? "" : " of " + address.getHostAddress());
	}

	/**
	 * Choose the address at which to reach a host, provided that the source address
	 * belongs to that host. May query the local interfaces, but never DNS.
	 * @param addresses the addresses of the host
	 * @param source the source address
	 * @return the source if it is one of the addresses; otherwise the first local one of
	 * them if the source is local too; otherwise {@code null}
	 */
	public static @Nullable InetAddress choose(InetAddress[] addresses, InetAddress source) {
		for (InetAddress address : addresses) {
			if (address.equals(source)) {
				return source;
			}
		}
		if (LocalAddresses.isLocal(source)) {
			for (InetAddress address : addresses) {
				if (LocalAddresses.isLocal(address)) {
					return address;
				}
			}
		}
		return null;
	}

}
