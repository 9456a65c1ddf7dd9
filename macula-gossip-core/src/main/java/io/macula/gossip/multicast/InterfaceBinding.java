package io.macula.gossip.multicast;

import java.net.InetAddress;
import java.util.List;

/**
 * A network interface that the cluster uses, with this node's address on it.
 *
 * @param name name of the interface, such as {@code eth0}
 * @param index the interface index, which changes if the interface is removed and added
 * again
 * @param address this node's address on it, the source of its announcements
 * @param reason a human-readable explanation of why it was selected
 */
public record InterfaceBinding(String name, int index, InetAddress address, String reason) {

	/**
	 * Return the key that identifies this binding's sockets. They are reopened if any
	 * component other than the reason changes.
	 */
	List<Object> socketKey() {
		return List.of(this.name, this.index, this.address);
	}

}
