package io.macula.gossip.multicast;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.macula.gossip.net.IpNetwork;

/**
 * The properties of a local network interface that matter for selection.
 *
 * @param name name of the interface
 * @param displayName its description on Windows, and its name elsewhere
 * @param index the interface index
 * @param loopback whether it is a loopback interface
 * @param pointToPoint whether it is a point-to-point interface, such as a VPN tunnel
 * @param multicast whether it supports multicast
 * @param virtual whether it belongs to a VPN, or leads to containers or virtual machines
 * @param addresses its addresses, the preferred one first
 * @param networks the networks that it is attached to
 */
record LocalInterface(String name, String displayName, int index, boolean loopback, boolean pointToPoint,
		boolean multicast, boolean virtual, List<InetAddress> addresses, List<IpNetwork> networks) {

	private static final Pattern WIFI = Pattern.compile("wi-?fi|wlan", Pattern.CASE_INSENSITIVE);

	private static final Pattern WINDOWS_WIFI_NAME = Pattern.compile("(wlan|wireless_)\\d+");

	/**
	 * Return whether a text is the interface's name, its display name or, as in an IPv6
	 * scope, its index.
	 */
	boolean isNamed(String text) {
		return this.name.equals(text) || String.valueOf(this.index).equals(text)
				|| (hasDisplayName() && this.displayName.equalsIgnoreCase(text));
	}

	/**
	 * Return whether a text is part of the display name. The JDK does not expose the
	 * connection names of Windows, so "Wi-Fi" matches any wireless adapter.
	 */
	boolean isDescribedBy(String text) {
		return hasDisplayName() && (this.displayName.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT))
				|| (WIFI.matcher(text).matches() && WINDOWS_WIFI_NAME.matcher(this.name).matches()));
	}

	boolean isLan() {
		return this.multicast && !this.loopback && !this.pointToPoint && !this.virtual;
	}

	String describe() {
		return this.name + (hasDisplayName() ? " (" + this.displayName + ")" : "")
				+ this.addresses.stream().map(InetAddress::getHostAddress).toList();
	}

	private boolean hasDisplayName() {
		return !this.displayName.equals(this.name);
	}

	/**
	 * Return the addresses of the group's address family, with link-local addresses last.
	 */
	List<InetAddress> addressesFor(InetAddress group) {
		return this.addresses.stream()
			.filter((address) -> address instanceof Inet4Address == group instanceof Inet4Address)
			.sorted(Comparator.comparing(InetAddress::isLinkLocalAddress))
			.toList();
	}

	static LocalInterface of(NetworkInterface source) throws SocketException {
		String displayName = Objects.requireNonNullElse(source.getDisplayName(), source.getName());
		List<InterfaceAddress> addresses = source.getInterfaceAddresses();
		Set<InetAddress> secondary = addresses.stream()
			.filter((address) -> addresses.size() > 1 && isSecondary(address))
			.map(InterfaceAddress::getAddress)
			.collect(Collectors.toSet());
		// The JDK's order depends on when each address was added
		Comparator<InetAddress> order = Comparator.<InetAddress, Boolean>comparing(secondary::contains)
			.thenComparing(InetAddress::getAddress, Arrays::compareUnsigned);
		return new LocalInterface(source.getName(), displayName, source.getIndex(), source.isLoopback(),
				source.isPointToPoint(), source.supportsMulticast(), VirtualAdapters.includes(source, displayName),
				source.inetAddresses().sorted(order).toList(),
				addresses.stream()
					.map((address) -> new IpNetwork(address.getAddress(), address.getNetworkPrefixLength()))
					.toList());
	}

	/**
	 * Return whether the system sends to an IPv4 address's subnet from another address,
	 * as it does with a floating address.
	 */
	private static boolean isSecondary(InterfaceAddress candidate) {
		if (!(candidate.getAddress() instanceof Inet4Address address)) {
			return false;
		}
		int prefix = candidate.getNetworkPrefixLength();
		if (prefix >= Integer.SIZE) {
			return true;
		}
		byte[] broadcast = ByteBuffer.allocate(Integer.BYTES)
			.putInt(ByteBuffer.wrap(address.getAddress()).getInt() | (-1 >>> prefix))
			.array();
		try {
			return !address.equals(Routes.sourceFor(InetAddress.getByAddress(broadcast)));
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
