package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Whom this node announces itself to one by one: the hosts that its sources tell, and the
 * nodes that announce themselves to it in that way and may not hear its multicasts.
 * Nothing here blocks. Thread-safe.
 */
public final class Peers {

	private final List<SourcedPeers> sources;

	private final UnicastSenders senders;

	private final LearnedPeers learned;

	private final Map<InetSocketAddress, String> failures = new ConcurrentHashMap<>();

	/**
	 * Create peers.
	 * @param sources tell the hosts to announce this node to
	 * @param defaultPort the port of hosts that are named without one
	 * @param lookUps asks the sources and looks up names
	 * @param maxNodes most hosts of one source, and most nodes that are announced to
	 * because they announce themselves
	 * @param keepHeard how long they are remembered when they are silent
	 * @param learned the peers that links report
	 */
	public Peers(List<GossipPeerSource> sources, int defaultPort, PeerLookUps lookUps, int maxNodes, Duration keepHeard,
			LearnedPeers learned) {
		this.learned = learned;
		this.sources = sources.stream()
			.map((source) -> new SourcedPeers(source, defaultPort, maxNodes, lookUps))
			.toList();
		this.senders = new UnicastSenders(maxNodes, keepHeard);
	}

	/**
	 * Ask the sources again.
	 */
	public void refresh() {
		this.sources.forEach(SourcedPeers::refresh);
	}

	public boolean isLookingUp() {
		return this.sources.stream().anyMatch(SourcedPeers::isLookingUp);
	}

	/**
	 * A node announced itself to this host by unicast.
	 */
	public void heard(NodeName node, InetSocketAddress source, long now) {
		this.senders.announced(node, source, now);
		this.learned.heardByUnicast(node);
	}

	/**
	 * A node answered a unicast announcement, so it is the one on its host that gets
	 * them.
	 */
	public void answered(NodeName node, InetSocketAddress source, long now) {
		this.senders.answered(node, source, now);
	}

	/**
	 * Return where to send the next announcement.
	 */
	public Collection<InetSocketAddress> targets(long now) {
		Set<InetSocketAddress> targets = sourcedTargets();
		this.learned.addTargets(targets, now);
		this.failures.keySet().retainAll(targets);
		this.senders.addAnswers(targets);
		return targets;
	}

	/**
	 * Return the addresses of the configured peers, as far as they are resolved.
	 */
	public Set<InetAddress> configuredAddresses() {
		return sourcedTargets().stream().map(InetSocketAddress::getAddress).collect(Collectors.toSet());
	}

	public LearnedPeers learned() {
		return this.learned;
	}

	/**
	 * Return where to send a farewell: to all who have announcements of this node.
	 */
	public Collection<InetSocketAddress> farewellTargets(long now) {
		Set<InetSocketAddress> targets = sourcedTargets();
		this.senders.addRecent(targets, now);
		return targets;
	}

	private Set<InetSocketAddress> sourcedTargets() {
		Set<InetSocketAddress> targets = new LinkedHashSet<>();
		this.sources.forEach((source) -> source.addTo(targets));
		return targets;
	}

	/**
	 * An announcement was sent, or not.
	 */
	public void sent(InetSocketAddress target, @Nullable String failure) {
		if (failure == null) {
			this.failures.remove(target);
		}
		else {
			this.failures.put(target, failure);
		}
	}

	public List<GossipPeer> list() {
		return this.sources.stream().flatMap((source) -> source.list(this.failures).stream()).toList();
	}

	/**
	 * Return the learned peers that are not configured as well.
	 */
	public List<GossipPeer> listLearned(long now) {
		Set<InetSocketAddress> configured = sourcedTargets();
		return this.learned.list(now)
			.stream()
			.filter((member) -> !configured.contains(member.address()))
			.map((member) -> new GossipPeer(member.node().value(), List.of(member.address()),
					this.failures.get(member.address())))
			.toList();
	}

}
