package io.macula.gossip.multicast;

import java.net.InetAddress;
import java.util.List;

/**
 * The result of polling the network interfaces.
 *
 * @param interfaces the interfaces whose sockets are open, possibly none
 * @param addresses the addresses of the local interfaces that are up
 * @param problems sentences that explain why required interfaces are not in use, possibly
 * none
 * @param settled whether all required interfaces are open, so that the next poll is not
 * urgent; loopback qualifies only if it was configured
 */
public record NetworkState(List<InterfaceBinding> interfaces, List<InetAddress> addresses, List<String> problems,
		boolean settled) {

	public NetworkState {
		interfaces = List.copyOf(interfaces);
		addresses = List.copyOf(addresses);
		problems = List.copyOf(problems);
	}

}
