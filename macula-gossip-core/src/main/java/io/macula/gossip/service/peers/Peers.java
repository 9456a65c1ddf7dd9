package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The targets of this node's unicast announcements. These are the hosts from the peer
 * sources, the learned peers, and the nodes that announce themselves by unicast and so
 * may not receive multicast. Thread-safe and non-blocking.
 */
public final class Peers {

	private final List<SourcedPeers> sources;

	private final UnicastSenders senders;

	private final LearnedPeers learned;

	private final SilentPeers silent = new SilentPeers();

	private final Map<InetSocketAddress, String> failures = new ConcurrentHashMap<>();

	private volatile Predicate<InetSocketAddress> isSelf = (peer) -> false;

	private volatile boolean inPod;

	private volatile BooleanSupplier linked = () -> false;

	private final AtomicBoolean noticed = new AtomicBoolean();

	private final AtomicReference<@Nullable String> notice = new AtomicReference<>();

	/**
	 * Create the peers.
	 * @param sources supply the hosts to announce this node to
	 * @param defaultPort the port for entries that have none
	 * @param lookUps queries the sources and resolves names
	 * @param maxNodes the maximum number of hosts per source, and of tracked unicast
	 * senders
	 * @param senderRetention how long a silent unicast sender is remembered
	 * @param learned the peers that linked nodes report
	 */
	public Peers(List<GossipPeerSource> sources, int defaultPort, PeerLookUps lookUps, int maxNodes,
			Duration senderRetention, LearnedPeers learned) {
		this.learned = learned;
		this.sources = sources.stream()
			.map((source) -> new SourcedPeers(source, defaultPort, maxNodes, lookUps))
			.toList();
		this.senders = new UnicastSenders(maxNodes, senderRetention);
	}

	/**
	 * Describe this node.
	 * @param isSelf tests whether a peer is this node
	 * @param inPod whether it runs in Kubernetes
	 * @param linked tests whether any other node is up
	 */
	public void setLocalNode(Predicate<InetSocketAddress> isSelf, boolean inPod, BooleanSupplier linked) {
		this.isSelf = isSelf;
		this.inPod = inPod;
		this.linked = linked;
	}

	public boolean isInPod() {
		return this.inPod;
	}

	/**
	 * Return whether there are peers and this node is not among them. A headless service
	 * lists every pod, so its answer is then from before this node started.
	 */
	public boolean mayBeOutdated() {
		return this.sources.stream().anyMatch((source) -> !source.hasAnswered() || !source.hosts().isEmpty())
				&& sourcedTargets().stream().noneMatch(this.isSelf);
	}

	/**
	 * Record an announcement from a host, by unicast or multicast.
	 */
	public void heardFrom(InetAddress host) {
		for (SourcedPeers source : this.sources) {
			source.hosts().forEach((peer) -> peer.heardFrom(host));
		}
	}

	/**
	 * Return the peers that have not resolved or responded in time, each only once.
	 * Called by one thread at a time.
	 * @param interval the time between two look-ups
	 */
	public List<GossipPeer> takeOverdue(Duration interval, long now) {
		List<GossipPeer> overdue = new ArrayList<>();
		for (SourcedPeers source : this.sources) {
			for (PeerHost host : source.hosts()) {
				if (host.review(this.isSelf, this.inPod, interval, now)) {
					overdue.add(host.describe(this.failures, this.isSelf, this.inPod, this.linked.getAsBoolean()));
				}
			}
		}
		return overdue;
	}

	/**
	 * Query the sources again.
	 */
	public void refresh() {
		this.sources.forEach(SourcedPeers::refresh);
	}

	public boolean isLookingUp() {
		return this.sources.stream().anyMatch(SourcedPeers::isLookingUp);
	}

	/**
	 * Record a unicast announcement from a node.
	 */
	public void unicastReceived(NodeName node, InetSocketAddress source, long now) {
		this.senders.announced(node, source, now);
		this.learned.unicastReceived(node);
	}

	/**
	 * Record a reply to a unicast announcement. It shows that this is the node on its
	 * host that receives them.
	 */
	public void answered(NodeName node, InetSocketAddress source, long now) {
		this.senders.answered(node, source, now);
		if (sourcedTargets().contains(source)) {
			this.silent.answered(node, source);
		}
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

	/**
	 * Return the configured peers other than this node.
	 */
	public Set<InetSocketAddress> configured() {
		Set<InetSocketAddress> targets = sourcedTargets();
		targets.removeIf(this.isSelf);
		return targets;
	}

	public SilentPeers silent() {
		return this.silent;
	}

	public LearnedPeers learned() {
		return this.learned;
	}

	/**
	 * Return where to send the leave message: the sources' hosts and the recent unicast
	 * senders.
	 */
	public Collection<InetSocketAddress> leaveTargets(long now) {
		Set<InetSocketAddress> targets = sourcedTargets();
		this.senders.addRecent(targets, now);
		return targets;
	}

	private Set<InetSocketAddress> sourcedTargets() {
		Set<InetSocketAddress> targets = new LinkedHashSet<>();
		this.sources.forEach((source) -> source.hosts().forEach((host) -> targets.addAll(host.addresses())));
		return targets;
	}

	/**
	 * Record the result of sending an announcement; the failure is {@code null} on
	 * success.
	 */
	public void sent(InetSocketAddress target, @Nullable String failure) {
		if (failure == null) {
			this.failures.remove(target);
		}
		else {
			this.failures.put(target, failure);
		}
	}

	/**
	 * Return whether a failed send needs no warning, because the peer's other address
	 * family works. The first such failure is kept for {@link #takeNotice()}. Call this
	 * after sending to all targets.
	 */
	public boolean tolerate(InetSocketAddress target, String failure) {
		boolean tolerated = this.sources.stream()
			.flatMap((source) -> source.hosts().stream())
			.anyMatch((host) -> host.hasWorkingAlternative(target, this.failures, this.isSelf));
		if (tolerated && this.noticed.compareAndSet(false, true)) {
			this.notice.set("announcing to the peer '%s' in its other address family, because sending to %s failed: %s"
				.formatted(target.getHostString(), target.getAddress().getHostAddress(), failure));
		}
		return tolerated;
	}

	/**
	 * Return the line about the first tolerated failure, only once.
	 */
	public @Nullable String takeNotice() {
		return this.notice.getAndSet(null);
	}

	public List<GossipPeer> list() {
		return this.sources.stream()
			.flatMap((source) -> source.list(this.failures, this.isSelf, this.inPod, this.linked.getAsBoolean())
				.stream())
			.toList();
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
