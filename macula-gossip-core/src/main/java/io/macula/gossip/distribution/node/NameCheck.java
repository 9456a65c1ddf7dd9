package io.macula.gossip.distribution.node;

import java.net.InetAddress;
import java.net.UnknownHostException;

import io.macula.gossip.NodeName;
import io.macula.gossip.net.HostQuota;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.NamedHost;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a connecting node is on the host in its node name. Used when the cookie
 * is the well-known one and authenticates nobody. Host names are resolved on the
 * handshake thread, with a concurrency limit so that slow DNS does not use up the
 * handshake permits. Thread-safe.
 */
final class NameCheck {

	private static final int LOOK_UPS = 8;

	private static final int LOOK_UPS_PER_HOST = 2;

	private final HostQuota lookUps = new HostQuota(LOOK_UPS, LOOK_UPS_PER_HOST);

	/**
	 * Check a node's host against its source address. Blocks for a DNS lookup if the host
	 * is a name.
	 * @param node the node
	 * @param remote the source address
	 * @return the reason to reject the node, or {@code null} if the address matches
	 */
	@Nullable String rejectionReason(NodeName node, InetAddress remote) {
		NamedHost host = new NamedHost(node.host());
		if (host.isLiteralOf(remote)) {
			return null;
		}
		if (IpLiteral.parse(host.name()) != null) {
			return problem(host, remote);
		}
		if (!this.lookUps.tryAcquire(remote)) {
			return "too many host name lookups are in progress";
		}
		try {
			return problem(host, remote);
		}
		finally {
			this.lookUps.release(remote);
		}
	}

	private static @Nullable String problem(NamedHost host, InetAddress remote) {
		try {
			InetAddress[] addresses = host.addresses();
			return (NamedHost.choose(addresses, remote) != null) ? null
					: "the node connects from %s, but %s; use the source address in its macula.gossip.node-name or macula.gossip.advertised-host, or set macula.gossip.secret"
						.formatted(remote.getHostAddress(), host.describe(addresses[0]));
		}
		catch (UnknownHostException ex) {
			return "the node's host '%s' does not resolve; %s".formatted(host.name(), host.adviceIfUnknown());
		}
	}

}
