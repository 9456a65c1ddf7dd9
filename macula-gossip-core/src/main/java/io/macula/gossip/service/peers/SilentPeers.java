package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;

/**
 * Finds the configured peers from which nothing has arrived between two checks. A host
 * can publish several nodes, so a peer that has answered is followed by its node's name.
 * Thread-safe.
 */
public final class SilentPeers {

	private final Map<InetSocketAddress, NodeName> answeredBy = new HashMap<>();

	private final Set<NodeName> silentNodes = new HashSet<>();

	private final Set<InetAddress> silentHosts = new HashSet<>();

	private Set<InetSocketAddress> watched = Set.of();

	public synchronized void announced(NodeName node, InetAddress host) {
		this.silentNodes.remove(node);
		this.silentHosts.remove(host);
	}

	/**
	 * Record that a configured peer has answered.
	 */
	synchronized void answered(NodeName node, InetSocketAddress peer) {
		this.answeredBy.put(peer, node);
	}

	/**
	 * Return the peers that have been silent since the last call.
	 */
	public synchronized Set<InetSocketAddress> check(Set<InetSocketAddress> peers) {
		Set<InetSocketAddress> silent = peers.stream()
			.filter((peer) -> this.watched.contains(peer) && isSilent(peer))
			.collect(Collectors.toSet());
		this.watched = Set.copyOf(peers);
		this.answeredBy.keySet().retainAll(peers);
		this.silentNodes.clear();
		this.silentNodes.addAll(this.answeredBy.values());
		this.silentHosts.clear();
		peers.forEach((peer) -> this.silentHosts.add(peer.getAddress()));
		return silent;
	}

	private boolean isSilent(InetSocketAddress peer) {
		NodeName node = this.answeredBy.get(peer);
		return (node != null) ? this.silentNodes.contains(node) : this.silentHosts.contains(peer.getAddress());
	}

}
