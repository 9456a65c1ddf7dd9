package io.macula.gossip.net;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/**
 * Maps addresses to the networks that quotas are charged to. An IPv6 host can use any
 * address in its /64 network, so the whole network counts as one source.
 */
public final class Networks {

	private static final int PREFIX_BYTES = 8;

	private static final int ADDRESS_BYTES = 16;

	private Networks() {
	}

	/**
	 * Return the network that an address is charged to.
	 * @param address an address
	 * @return the address itself for IPv4, or the first address of its /64 network for
	 * IPv6
	 */
	public static InetAddress of(InetAddress address) {
		if (!(address instanceof Inet6Address)) {
			return address;
		}
		byte[] prefix = Arrays.copyOf(Arrays.copyOf(address.getAddress(), PREFIX_BYTES), ADDRESS_BYTES);
		try {
			return InetAddress.getByAddress(prefix);
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException("Failed to create an IPv6 address from 16 bytes", ex);
		}
	}

}
