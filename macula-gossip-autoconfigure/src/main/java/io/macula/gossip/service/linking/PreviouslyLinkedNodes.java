package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.NodeLink;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the nodes that were linked to this one, and whether each can respond to a challenge. BEAM nodes cannot. When full, it evicts the node that linked least recently. Thread-safe.
 */
final class PreviouslyLinkedNodes {

	private final int max;

	private final Map<NodeName, Former> nodes = new LinkedHashMap<>();

	PreviouslyLinkedNodes(int max) {
		this.max = max;
	}

	/**
	 * Record a link. A node that exchanges metadata supports challenges, even if it has not responded to one yet.
	 * @param link the link
	 */
	synchronized void linked(NodeLink link) {
		Former before = this.nodes.remove(link.node());
		put(link.node(), new Former(link, link.introducesItself() || (before != null && before.proves)));
	}

	/**
	 * Record that a node supports challenges. From now on, it must respond to one before it is dialled.
	 * @param node the node, which has the key or a link
	 */
	synchronized void canProve(NodeName node) {
		Former before = this.nodes.remove(node);
		put(node, new Former((before != null) ? before.link : null, true));
	}

	/**
	 * Return the last link of a node that is not known to support challenges, or {@code null}.
	 */
	synchronized @Nullable NodeLink unproven(NodeName node) {
		Former former = this.nodes.get(node);
		return (former != null && !former.proves) ? former.link : null;
	}

	/**
	 * Return whether a node's last link was to the given address.
	 */
	synchronized boolean wasLinked(NodeName node, InetAddress address) {
		Former former = this.nodes.get(node);
		return former != null && former.link != null && address.equals(former.link.remote());
	}

	private void put(NodeName node, Former former) {
		this.nodes.put(node, former);
		if (this.nodes.size() > this.max) {
			this.nodes.remove(this.nodes.keySet().iterator().next());
		}
	}

	/**
	 * What is known about one node.
	 *
	 * @param link its last link, or {@code null} if it has only responded to a challenge
	 * @param proves whether it supports challenges
	 */
	private record Former(@Nullable NodeLink link, boolean proves) {

	}

}
