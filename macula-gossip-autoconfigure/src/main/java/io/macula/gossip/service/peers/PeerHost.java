package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.macula.gossip.GossipPeer;
import org.jspecify.annotations.Nullable;

/**
 * One host to announce to, whose name is resolved periodically. Thread-safe.
 */
final class PeerHost {

	private final PeerAddress peer;

	private final String source;

	private final PeerLookUps lookUps;

	private final AtomicBoolean inProgress = new AtomicBoolean();

	private volatile Set<InetSocketAddress> addresses = Set.of();

	private volatile @Nullable String failure;

	/**
	 * Create a host that is not resolved yet.
	 * @param peer the host and port
	 * @param source the name of the peer source, for error messages
	 * @param lookUps runs the look-ups
	 */
	PeerHost(PeerAddress peer, String source, PeerLookUps lookUps) {
		this.peer = peer;
		this.source = source;
		this.lookUps = lookUps;
	}

	Set<InetSocketAddress> addresses() {
		return this.addresses;
	}

	/**
	 * Resolve the name again, unless a look-up is in progress.
	 */
	void refresh() {
		this.lookUps.run(this.inProgress, this::lookUp);
	}

	boolean isLookingUp() {
		return this.inProgress.get();
	}

	/**
	 * Keeps the previous addresses if the name does not resolve, so that a DNS outage
	 * does not separate nodes that can reach each other.
	 */
	private void lookUp() {
		try {
			Set<InetSocketAddress> found = new LinkedHashSet<>();
			for (InetAddress address : this.lookUps.resolver().resolve(this.peer.host())) {
				found.add(new InetSocketAddress(address, this.peer.port()));
			}
			boolean first = this.addresses.isEmpty();
			this.addresses = found;
			this.failure = null;
			if (first) {
				this.lookUps.resolved().run();
			}
		}
		catch (UnknownHostException ex) {
			this.failure = "the name does not resolve: add it to DNS or the hosts file, or correct " + this.source;
		}
	}

	/**
	 * Describe this host and its last error.
	 * @param sendFailures the error of the last announcement to each address where
	 * sending failed
	 */
	GossipPeer describe(Map<InetSocketAddress, String> sendFailures) {
		String lastError = Stream
			.concat(Stream.ofNullable(this.failure),
					this.addresses.stream().map(sendFailures::get).filter(PeerHost::isPresent))
			.findFirst()
			.orElse(null);
		return new GossipPeer(this.peer.text(), List.copyOf(this.addresses), lastError);
	}

	private static boolean isPresent(@Nullable String text) {
		return text != null;
	}

}
