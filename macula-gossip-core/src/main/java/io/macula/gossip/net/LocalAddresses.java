package io.macula.gossip.net;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/**
 * Checks whether addresses belong to this machine.
 */
public final class LocalAddresses {

	private LocalAddresses() {
	}

	/**
	 * Return whether an address is local. Unless it is a loopback address, this queries
	 * the system, which takes up to a few hundred microseconds.
	 * @param address the address
	 * @return whether a local interface currently has it; {@code false} if the query
	 * fails, because local addresses get more privileges
	 */
	public static boolean isLocal(InetAddress address) {
		return isLocal(address, false);
	}

	/**
	 * Return whether a formerly local address has been removed. Queries the system as
	 * {@link #isLocal} does.
	 * @param address the address
	 * @return whether no interface currently has it; {@code false} if the query fails
	 */
	public static boolean isRemoved(InetAddress address) {
		return !isLocal(address, true);
	}

	private static boolean isLocal(InetAddress address, boolean fallback) {
		if (address.isAnyLocalAddress() || address.isLoopbackAddress()) {
			return true;
		}
		try {
			return NetworkInterface.getByInetAddress(address) != null;
		}
		catch (SocketException ex) {
			return fallback;
		}
	}

}
