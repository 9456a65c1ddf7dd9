package io.macula.gossip.service.linking;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;

/**
 * Explains a failed dial with what this node knows from the other's announcements.
 */
public final class FailedDial {

	static final String HEARTBEAT_MODE = "it has macula.gossip.connection-mode=heartbeat: use one mode on all nodes";

	private FailedDial() {
	}

	/**
	 * Return the reason why a node is not up after a failed dial.
	 */
	public static String explain(NodeName node, ConnectFailure failure, MembershipView view, GossipSettings settings) {
		Member member = view.member(node);
		if (!failure.isInEpmd() || member == null || member.source() == null) {
			return failure.description();
		}
		String previous = member.downCause();
		CookieChoice cookies = settings.cookies();
		if (previous != null && view.linkPort(node) != 0 && cookies != null && cookies.keys().isEmpty()) {
			// EPMD was only the fallback, after the announced port had failed
			return previous;
		}
		int port = settings.links().getEpmdPort();
		return (failure.kind() == ConnectFailure.Kind.EPMD_UNREACHABLE)
				? "cannot reach EPMD at its host, port %s. Likely causes: 1) a firewall drops TCP: open that port and the link's, which a JVM node takes from macula.gossip.distribution.port; 2) %s"
					.formatted(port, HEARTBEAT_MODE)
				: "EPMD at its host, port %s, refuses the connection or has no node named '%s'. Likely causes: 1) %s; 2) it uses another EPMD: set the same macula.gossip.distribution.epmd-port; 3) no EPMD runs there, or a firewall rejects the port"
					.formatted(port, node.localPart(), HEARTBEAT_MODE);
	}

}
