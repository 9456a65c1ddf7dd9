package io.macula.gossip.net;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;

/**
 * Recognizes the configured hosts and interfaces that keep traffic on this machine. It
 * looks up no other host's name, because the query itself could leave the machine.
 */
public final class ThisMachine {

	private ThisMachine() {
	}

	/**
	 * Return whether a host is known to be this machine.
	 * @param host a name or an IP address
	 * @return whether it is a local address, {@code localhost} or this machine's name
	 */
	public static boolean isHost(String host) {
		InetAddress address = IpLiteral.parse(host);
		if (address != null) {
			return LocalAddresses.isLocal(address);
		}
		return host.equalsIgnoreCase("localhost") || isOwnName(host);
	}

	/**
	 * Erlang's {@code -sname} uses the name without its domain.
	 */
	private static boolean isOwnName(String host) {
		try {
			String own = InetAddress.getLocalHost().getHostName();
			return host.equalsIgnoreCase(own) || host.equalsIgnoreCase(own.replaceFirst("\\..*", ""));
		}
		catch (UnknownHostException ex) {
			return false;
		}
	}

	/**
	 * Return whether an entry of {@code interfaces} selects only loopback.
	 * @param entry an interface's name, an address or a network
	 * @return {@code false} if it may select another interface
	 */
	public static boolean isLoopback(String entry) {
		IpNetwork network = IpNetwork.parse(entry);
		if (network != null) {
			return network.address().isLoopbackAddress()
					&& network.prefixLength() >= ((network.address() instanceof Inet4Address) ? 8 : 128);
		}
		InetAddress address = IpLiteral.parse(entry);
		if (address != null) {
			return address.isLoopbackAddress();
		}
		try {
			NetworkInterface named = NetworkInterface.getByName(entry);
			// Loopback is named lo on Linux, and lo0 on macOS
			return (named != null) ? named.isLoopback() : entry.matches("lo0?");
		}
		catch (SocketException ex) {
			return false;
		}
	}

	/**
	 * Return whether no interface that is up has an address that another machine could
	 * use. Link-local addresses do not count, because idle tunnels have them.
	 */
	public static boolean hasOnlyLoopback() {
		try {
			for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
				if (each.isUp() && each.inetAddresses()
					.anyMatch((address) -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())) {
					return false;
				}
			}
			return true;
		}
		catch (SocketException ex) {
			// The JDK throws this if there is no interface at all
			return true;
		}
	}

}
