package io.macula.gossip.service.peers;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipPeerSource;
import org.jspecify.annotations.Nullable;

/**
 * The hosts from one peer source, which is queried periodically. Thread-safe.
 */
public final class SourcedPeers {

	private final GossipPeerSource source;

	private final String name;

	private final int defaultPort;

	private final int maxHosts;

	private final PeerLookUps lookUps;

	private final AtomicBoolean inProgress = new AtomicBoolean();

	private volatile Map<String, PeerHost> hosts = Map.of();

	private volatile List<GossipPeer> failures = List.of();

	private volatile boolean answered;

	/**
	 * Create an empty set.
	 * @param source the source
	 * @param defaultPort the port for entries that have none
	 * @param maxHosts the maximum number of hosts that the source may return; does not
	 * apply to {@link FixedPeers}
	 * @param lookUps queries the source and resolves its names
	 */
	SourcedPeers(GossipPeerSource source, int defaultPort, int maxHosts, PeerLookUps lookUps) {
		this.source = source;
		this.name = nameOf(source);
		this.defaultPort = defaultPort;
		this.maxHosts = (source instanceof FixedPeers) ? Integer.MAX_VALUE : maxHosts;
		this.lookUps = lookUps;
	}

	/**
	 * Return the display name of a source. The name comes from application code, so the
	 * class name is used if it is missing or cannot be read.
	 */
	public static String nameOf(GossipPeerSource source) {
		try {
			String name = source.getName();
			if (name != null && !name.isBlank()) {
				return name;
			}
		}
		catch (RuntimeException | Error ex) {
			// The source's peers are usable without its name
		}
		return source.getClass().getName();
	}

	/**
	 * Query the source again, and resolve its names.
	 */
	void refresh() {
		this.lookUps.run(this.inProgress, this::query);
	}

	boolean isLookingUp() {
		return this.inProgress.get() || this.hosts.values().stream().anyMatch(PeerHost::isLookingUp);
	}

	/**
	 * Return whether the source has ever returned its peers.
	 */
	boolean hasAnswered() {
		return this.answered;
	}

	Collection<PeerHost> hosts() {
		return this.hosts.values();
	}

	/**
	 * Describe the hosts, and any errors of the source.
	 * @param sendFailures the error of the last announcement to each address where
	 * sending failed
	 * @param isSelf tests for this node's own addresses
	 * @param inPod whether this node runs in Kubernetes
	 * @param linked whether any other node is up
	 */
	List<GossipPeer> list(Map<InetSocketAddress, String> sendFailures, Predicate<InetSocketAddress> isSelf,
			boolean inPod, boolean linked) {
		List<GossipPeer> described = new ArrayList<>();
		this.hosts.values().forEach((host) -> described.add(host.describe(sendFailures, isSelf, inPod, linked)));
		described.addAll(this.failures);
		return described;
	}

	/**
	 * The source is application code. Whatever it throws is recorded as its error,
	 * because the calling thread has other sources to query.
	 */
	private void query() {
		try {
			Collection<String> entries = this.source.getPeers();
			if (entries == null || entries.stream().anyMatch(Objects::isNull)) {
				fail("the source returned null%s, so its previous peers are kept: return an empty collection if there are none"
					.formatted((entries != null) ? " for a peer" : ""));
			}
			else if (entries.size() > this.maxHosts) {
				fail("the source returned %d hosts, more than macula.gossip.max-nodes (%d)".formatted(entries.size(),
						this.maxHosts));
			}
			else {
				update(entries);
			}
		}
		catch (Exception | Error ex) {
			String message = ex.getMessage();
			fail("the source failed, so its previous peers are kept: " + ((message != null) ? message : ex));
		}
		this.hosts.values().forEach(PeerHost::refresh);
	}

	private void update(Collection<String> entries) {
		Map<String, PeerHost> before = this.hosts;
		Map<String, PeerHost> after = new LinkedHashMap<>();
		List<GossipPeer> invalid = new ArrayList<>();
		for (String text : entries) {
			PeerHost host = before.get(text);
			try {
				after.put(text, (host != null) ? host
						: new PeerHost(PeerAddress.parse(text, this.defaultPort), this.name, this.lookUps));
			}
			catch (GossipConfigurationException ex) {
				invalid.add(new GossipPeer(text, List.of(),
						"%s It comes from %s. %s".formatted(ex.getProblem(), this.name, ex.getRemedy())));
			}
		}
		this.hosts = after;
		this.failures = invalid;
		this.answered = true;
	}

	private void fail(@Nullable String problem) {
		this.failures = List.of(new GossipPeer(this.name, List.of(), problem));
	}

}
