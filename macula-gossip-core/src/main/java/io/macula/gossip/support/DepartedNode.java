package io.macula.gossip.support;

import java.time.Instant;

import io.macula.gossip.GossipNode;

/**
 * A node that has gone down, and has not come up since.
 *
 * @param node its last state; without its metadata if that was large
 * @param at when it went down
 */
public record DepartedNode(GossipNode node, Instant at) {
}
