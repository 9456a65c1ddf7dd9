package io.macula.gossip.support;

import java.time.Instant;

import io.macula.gossip.GossipNode;

/**
 * A node that has gone down, and has not come up since.
 *
 * @param node its last state; of large metadata, only the pod and the shortest entries
 * @param at when it went down
 * @param omittedEntries how many entries of its metadata were not kept
 */
public record DepartedNode(GossipNode node, Instant at, int omittedEntries) {
}
