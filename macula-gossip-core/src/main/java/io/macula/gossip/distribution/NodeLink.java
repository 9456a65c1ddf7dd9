package io.macula.gossip.distribution;

import java.net.InetAddress;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.Cookie;
import org.jspecify.annotations.Nullable;

/**
 * An established link.
 *
 * @param node the other node
 * @param incarnation its creation, 0 to 4294967295
 * @param remote its address on this link
 * @param hidden whether it is a hidden node, which other nodes do not list as visible
 * @param sendsMetadata whether it sends its metadata as the first message, as JVM nodes
 * do
 * @param supportsReadiness whether it reads and acknowledges readiness
 * @param cookie the cookie that both ends have proven
 * @param environment the name of its environment, if it has one
 * @param encrypted whether the link uses TLS
 */
public record NodeLink(NodeName node, long incarnation, InetAddress remote, boolean hidden, boolean sendsMetadata,
		boolean supportsReadiness, Cookie cookie, @Nullable String environment, boolean encrypted) {

	/**
	 * Return whether the node is compatible with an environment. It is, unless both
	 * environments are named and the names differ.
	 */
	public boolean belongsTo(@Nullable String environment) {
		return environment == null || this.environment == null || this.environment.equals(environment);
	}

}
