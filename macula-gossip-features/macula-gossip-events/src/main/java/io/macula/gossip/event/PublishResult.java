package io.macula.gossip.event;

import java.util.List;

import io.macula.gossip.NodeName;

/**
 * The outcome of a cluster event on the other nodes.
 *
 * @param delivered the nodes that have queued the event for their listeners
 * @param unreachable the nodes that did not confirm it: their link is lost, their queue
 * is full, or they have no cluster events. A node whose confirmation was lost has still
 * received the event.
 */
public record PublishResult(List<NodeName> delivered, List<NodeName> unreachable) {

	/**
	 * Create a result.
	 */
	public PublishResult {
		delivered = List.copyOf(delivered);
		unreachable = List.copyOf(unreachable);
	}

}
