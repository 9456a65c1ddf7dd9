package io.macula.gossip.service.peers;

import java.net.InetSocketAddress;

import io.macula.gossip.NodeName;

/**
 * Where a member receives unicast announcements.
 *
 * @param node the member
 * @param address its host and the cluster's port there
 * @param sourcePort the port on that host that it announces from, or 0 if unknown. Of
 * several nodes that share the cluster's port, only this one reaches a particular node.
 */
public record MemberAddress(NodeName node, InetSocketAddress address, int sourcePort) {
}
