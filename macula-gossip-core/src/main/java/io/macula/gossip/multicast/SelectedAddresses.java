package io.macula.gossip.multicast;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All addresses of the selected interfaces, whether or not their sockets are open.
 */
record SelectedAddresses(List<LocalInterface> interfaces) {

	static SelectedAddresses of(List<InterfaceBinding> chosen, List<LocalInterface> available) {
		Set<Integer> indexes = chosen.stream().map(InterfaceBinding::index).collect(Collectors.toSet());
		return new SelectedAddresses(
				available.stream().filter((candidate) -> indexes.contains(candidate.index())).toList());
	}

	/**
	 * Return whether an address belongs to a selected interface. Several interfaces can
	 * have the same link-local address, so its IPv6 scope must match too.
	 */
	boolean contains(InetAddress address) {
		return this.interfaces.stream()
			.anyMatch((chosen) -> chosen.addresses().contains(address) && !hasOtherScope(address, chosen.index()));
	}

	private static boolean hasOtherScope(InetAddress address, int index) {
		return address.isLinkLocalAddress() && address instanceof Inet6Address scoped && scoped.getScopeId() != index;
	}

}
