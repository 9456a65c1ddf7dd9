package io.macula.gossip.multicast;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.macula.gossip.net.IpNetwork;

/**
 * The networks that this machine is attached to, by interface.
 * <p>
 * On Linux, a socket that joined an IPv6 group wider than link-local on one interface
 * also receives the group's traffic from every other interface on which any socket has
 * joined it. The source address indicates the arrival interface, unless it is spoofed.
 * This check enforces the operator's choice of interfaces; it is not access control for
 * links.
 *
 * @param byIndex the networks by interface index
 */
record LocalNetworks(Map<Integer, List<IpNetwork>> byIndex) {

	static LocalNetworks of(List<LocalInterface> interfaces) {
		Map<Integer, List<IpNetwork>> byIndex = new TreeMap<>();
		interfaces.forEach((local) -> byIndex.put(local.index(), local.networks()));
		return new LocalNetworks(byIndex);
	}

	/**
	 * Return whether a datagram may have arrived on an interface.
	 * @param index the interface index
	 * @param source the source address of the datagram
	 * @return whether the source is on that interface's link, or is on no local network
	 * and was therefore routed
	 */
	boolean mayComeFrom(int index, InetAddress source) {
		if (source instanceof Inet6Address scoped && source.isLinkLocalAddress()) {
			return scoped.getScopeId() == index;
		}
		boolean elsewhere = false;
		for (Map.Entry<Integer, List<IpNetwork>> local : this.byIndex.entrySet()) {
			for (IpNetwork network : local.getValue()) {
				if (network.contains(source)) {
					if (local.getKey() == index) {
						return true;
					}
					elsewhere = true;
				}
			}
		}
		return !elsewhere;
	}

}
