package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.net.IpLiteral;

/**
 * Base class for tests of {@link Peers}. It replaces DNS with a map of host names.
 */
abstract class AbstractPeersTests {

	static final long SECOND = Duration.ofSeconds(1).toNanos();

	final Map<String, List<String>> names = new HashMap<>();

	final AtomicInteger resolved = new AtomicInteger();

	Peers create(int maxNodes, String... configured) {
		return create(maxNodes, new FixedPeers(List.of(configured)));
	}

	Peers create(int maxNodes, GossipPeerSource source) {
		return new Peers(List.of(source), 45892,
				new PeerLookUps(this::resolve, Runnable::run, this.resolved::incrementAndGet), maxNodes,
				Duration.ofSeconds(5), new LearnedPeers(maxNodes, Duration.ofSeconds(30)));
	}

	private InetAddress[] resolve(String host) throws UnknownHostException {
		InetAddress literal = IpLiteral.parse(host);
		if (literal != null) {
			return new InetAddress[] { literal };
		}
		if (!this.names.containsKey(host)) {
			throw new UnknownHostException(host);
		}
		return this.names.get(host).stream().map(IpLiteral::parse).toArray(InetAddress[]::new);
	}

	static InetSocketAddress at(String address, int port) {
		return new InetSocketAddress(IpLiteral.parse(address), port);
	}

}
