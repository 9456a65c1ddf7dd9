package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.NodeLink;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the nodes that were linked to this one, and whether each can respond to a
 * challenge. BEAM nodes cannot. When full, it evicts the node that linked least recently.
 * Thread-safe.
 */
final class PreviouslyLinkedNodes {

	private final int max;

	private final Map<NodeName, KnownNode> nodes = new LinkedHashMap<>();

	PreviouslyLinkedNodes(int max) {
		this.max = max;
	}

	/**
	 * Record a link. A node that exchanges metadata supports challenges, even if it has
	 * not responded to one yet.
	 * @param link the link
	 */
	synchronized void linked(NodeLink link) {
		KnownNode before = this.nodes.remove(link.node());
		put(link.node(), new KnownNode(link, link.sendsMetadata() || (before != null && before.supportsChallenges)));
	}

	/**
	 * Record that a node supports challenges. From now on, it must respond to one before
	 * it is dialled.
	 * @param node the node, which has the key or a link
	 */
	synchronized void markSupportsChallenges(NodeName node) {
		KnownNode before = this.nodes.remove(node);
		put(node, new KnownNode((before != null) ? before.link : null, true));
	}

	/**
	 * Return the last link of a node that is not known to support challenges, or
	 * {@code null}.
	 */
	synchronized @Nullable NodeLink linkWithoutChallenge(NodeName node) {
		KnownNode known = this.nodes.get(node);
		return (known != null && !known.supportsChallenges) ? known.link : null;
	}

	/**
	 * Return whether a node's last link was to the given address.
	 */
	synchronized boolean wasLinked(NodeName node, InetAddress address) {
		KnownNode known = this.nodes.get(node);
		return known != null && known.link != null && address.equals(known.link.remote());
	}

	private void put(NodeName node, KnownNode known) {
		this.nodes.put(node, known);
		if (this.nodes.size() > this.max) {
			this.nodes.remove(this.nodes.keySet().iterator().next());
		}
	}

	/**
	 * What is known about one node.
	 *
	 * @param link its last link, or {@code null} if it has only responded to a challenge
	 * @param supportsChallenges whether it supports challenges
	 */
	private record KnownNode(@Nullable NodeLink link, boolean supportsChallenges) {

	}

}
