package io.macula.gossip.multicast;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The sockets for the peers that have been silent. A NAT keeps its entry for as long as
 * datagrams arrive from one source port, even if it leads to a container that is gone. A
 * peer that answers keeps its socket. Thread-safe.
 */
final class SourcePorts implements Closeable {

	private static final int MAX_SOCKETS = 32;

	private volatile Map<InetSocketAddress, DatagramChannel> sockets = Map.of();

	private volatile Set<Integer> ports = Set.of();

	@Nullable DatagramChannel socketFor(InetSocketAddress destination) {
		return this.sockets.get(destination);
	}

	boolean includes(int port) {
		return this.ports.contains(port);
	}

	/**
	 * Move the silent peers to a new socket, and close those that no peer uses.
	 * @param socket the new socket; {@code null} if no peer is silent
	 */
	synchronized void renew(Set<InetSocketAddress> peers, Set<InetSocketAddress> silent,
			@Nullable DatagramChannel socket) throws IOException {
		Set<DatagramChannel> unused = new HashSet<>(this.sockets.values());
		Map<InetSocketAddress, DatagramChannel> next = new HashMap<>(this.sockets);
		next.keySet().retainAll(peers);
		if (socket != null) {
			if (unused.size() >= MAX_SOCKETS) {
				next.replaceAll((peer, old) -> socket);
			}
			silent.forEach((peer) -> next.put(peer, socket));
		}
		Set<Integer> ports = new HashSet<>();
		// With those that close now, whose datagrams may still be on their way back
		for (Map<InetSocketAddress, DatagramChannel> each : List.of(this.sockets, next)) {
			each.values().forEach((open) -> ports.add(open.socket().getLocalPort()));
		}
		this.ports = ports;
		this.sockets = next;
		unused.removeAll(new HashSet<>(next.values()));
		for (DatagramChannel each : unused) {
			each.close();
		}
	}

	@Override
	public void close() throws IOException {
		renew(Set.of(), Set.of(), null);
	}

}
