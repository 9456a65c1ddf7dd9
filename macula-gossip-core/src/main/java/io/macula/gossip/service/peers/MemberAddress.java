package io.macula.gossip.service.peers;

import java.net.InetSocketAddress;

import io.macula.gossip.NodeName;

/**
 * Where a member receives unicast announcements.
 *
 * @param node the member
 * @param address its host and the cluster's port there
 * @param sourcePort the source port of its announcements, or 0 if unknown. If several
 * nodes on a host share the cluster's port, only this port reaches a particular node
 */
public record MemberAddress(NodeName node, InetSocketAddress address, int sourcePort) {
}
