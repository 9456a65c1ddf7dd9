package io.macula.gossip.distribution;

import java.net.InetAddress;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.Cookie;
import org.jspecify.annotations.Nullable;

/**
 * A link that stands.
 *
 * @param node the other node
 * @param incarnation its creation, 0 to 4294967295
 * @param remote the address that it has on this link
 * @param hidden whether it keeps out of the others' lists of visible nodes
 * @param introducesItself whether it tells of itself before anything else, as JVM nodes
 * do
 * @param takesReadiness whether it reads and acknowledges readiness
 * @param cookie the cookie that both ends have proven
 * @param environment the name of its environment, if it has one
 */
public record NodeLink(NodeName node, long incarnation, InetAddress remote, boolean hidden, boolean introducesItself,
		boolean takesReadiness, Cookie cookie, @Nullable String environment) {

	/**
	 * Return whether the node belongs with the nodes of an environment. It does unless
	 * both have a name and the names differ.
	 */
	public boolean belongsTo(@Nullable String environment) {
		return environment == null || this.environment == null || this.environment.equals(environment);
	}

}
