package io.macula.gossip.net;

import java.net.InetAddress;
import java.util.function.Predicate;

/**
 * The local addresses on which connections are accepted. Listeners bind the wildcard
 * address, because interfaces and their addresses change. A connection to an address
 * outside the scope is closed before anything is read from it.
 *
 * @param addresses tests whether a local address is currently in scope; called for each
 * connection, and must not block. Connections within this machine are always in scope
 */
public record ListeningScope(Predicate<InetAddress> addresses) {

	/**
	 * Return the scope that includes all addresses.
	 * @return the scope
	 */
	public static ListeningScope everywhere() {
		return new ListeningScope((address) -> true);
	}

	/**
	 * Return whether a connection is in scope. A connection from an address to itself is
	 * local, because operating systems drop external packets whose source is one of their
	 * own addresses.
	 * @param local the local address of the connection
	 * @param remote the remote address of the connection
	 * @return whether to accept the connection
	 */
	public boolean includes(InetAddress local, InetAddress remote) {
		return local.isLoopbackAddress() || local.equals(remote) || this.addresses.test(local);
	}

}
