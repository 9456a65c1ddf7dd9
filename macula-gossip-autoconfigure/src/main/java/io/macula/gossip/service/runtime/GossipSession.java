package io.macula.gossip.service.runtime;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipInterface;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.NodeDiscoveredEvent;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.etf.Term;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.Membership;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.InterfaceBinding;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.config.Metadata;
import io.macula.gossip.service.diagnostics.Departures;
import io.macula.gossip.service.diagnostics.Diagnosis;
import io.macula.gossip.service.diagnostics.DroppedMessageLog;
import io.macula.gossip.service.diagnostics.Explanation;
import io.macula.gossip.service.diagnostics.KeyMismatch;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Refusals;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.diagnostics.WallClock;
import io.macula.gossip.service.linking.Links;
import io.macula.gossip.service.loop.GossipLoop;
import io.macula.gossip.service.peers.Peers;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * This node's participation in the cluster under one node name. Passes input from the
 * sockets and links to the gossip loop, and executes the resulting effects.
 */
public final class GossipSession implements DistributionListener, GossipLoop.Owner {

	/**
	 * How long the first announcement waits for EPMD, without which BEAM nodes could not
	 * connect.
	 */
	private static final long REGISTRATION_NANOS = Duration.ofMillis(500).toNanos();

	private final String cluster;

	private final Duration interval;

	private final @Nullable CookieChoice cookies;

	private final Announcer announcer;

	private final ReceivingThread receiver;

	private final Reporting reporting;

	private final Transport transport;

	private final Refusals refusals;

	private final Diagnosis diagnosis;

	private final WallClock wallClock;

	private final DroppedMessageLog dropping;

	private final Departures departures;

	/**
	 * Linked nodes that have sent their leave message.
	 */
	private final Set<NodeName> leaving = ConcurrentHashMap.newKeySet();

	private final AtomicLong reviewedAt;

	private final TrustedNodes trusted;

	private final Environments environments;

	private final GossipLoop loop;

	private final @Nullable Links links;

	private final JoinWindow joinWindow;

	/**
	 * Create a session on an open channel, which outlives the session.
	 * @param settings the settings
	 * @param channel the channel
	 * @param peers the unicast targets for announcements
	 * @param self name of this node
	 * @param reporting receives the session's events, counts and logs
	 * @param local the metadata and readiness of this node
	 * @param pollNetwork called when the network appears to have changed
	 * @throws GossipConfigurationException if this node cannot link under its name
	 */
	GossipSession(GossipSettings settings, AnnouncementChannel channel, Peers peers, NodeName self, Reporting reporting,
			LocalState local, Runnable pollNetwork) {
		this.transport = settings.transport();
		long now = this.transport.nanoTime();
		this.cluster = settings.cluster();
		this.interval = settings.interval();
		this.cookies = settings.cookies();
		this.reporting = reporting;
		this.trusted = new TrustedNodes(settings, self, local, reporting.logger());
		this.environments = new Environments(settings, reporting.logger());
		this.dropping = new DroppedMessageLog(reporting.warnings());
		this.wallClock = new WallClock(settings.clock(), this.transport::nanoTime);
		this.departures = new Departures(this.wallClock);
		this.reviewedAt = new AtomicLong(now);
		this.refusals = new Refusals(reporting.warnings(), this.wallClock);
		this.diagnosis = new Diagnosis(settings, this.refusals, now);
		this.loop = new GossipLoop(settings, (settings.cookies() != null) ? now + REGISTRATION_NANOS : now, reporting,
				this, now);
		this.joinWindow = new JoinWindow(this.interval, this.transport.peerTimeout(),
				() -> peers.mayBeOutdated() && isAlone(), this::isConnecting, System.nanoTime());
		this.links = (settings.cookies() != null) ? new Links(settings, settings.cookies(), self, channel, this, local,
				this.diagnosis.registration(), reporting, peers.learned(), this::peersFound) : null;
		this.announcer = new Announcer(settings, channel, self, (this.links != null) ? this.links::port : () -> 0,
				peers, this.diagnosis, reporting, pollNetwork);
		this.receiver = new ReceivingThread(channel,
				new AnnouncementReceiver(settings, self, channel, this.loop, peers,
						(this.links != null) ? this.links.responder() : null, this.diagnosis, reporting),
				settings.interval(), "gossip-" + settings.cluster() + "-receive");
	}

	/**
	 * Join the cluster.
	 * @param interfaces the interfaces in use
	 * @throws GossipConfigurationException if links cannot be accepted as configured
	 */
	void open(List<InterfaceBinding> interfaces) {
		networkChanged(interfaces);
		if (this.links != null) {
			this.links.open();
		}
		this.receiver.start();
		this.loop.open();
	}

	/**
	 * Leave the cluster. Receiving stops before the leave datagram is sent.
	 */
	void close() {
		Links closing = this.links;
		if (closing != null) {
			Teardown.run(this.loop::close, this.announcer::stop, closing::close, this.reporting.connectTimes()::clear,
					this.receiver::close);
		}
		else {
			Teardown.run(this.loop::close, this.announcer::stop, this.receiver::close,
					() -> this.announcer.leave(this.wallClock.millis()));
		}
	}

	public @Nullable Links links() {
		return this.links;
	}

	public void announceNow() {
		this.loop.announced();
		this.announcer.announce();
	}

	/**
	 * Called when the set of interfaces in use has changed.
	 */
	void networkChanged(List<InterfaceBinding> interfaces) {
		this.trusted.interfaces(interfaces.stream().map(InterfaceBinding::address).toList());
		this.diagnosis.networkChanged(interfaces, this.transport.nanoTime());
	}

	/**
	 * Called when this node starts to receive on an additional interface.
	 */
	void interfaceAdded() {
		this.loop.input(Membership::interfaceJoined);
	}

	/**
	 * Reschedule a tick that the scheduler lost, even if no datagrams arrive.
	 */
	void keepTicking() {
		this.loop.keepTicking();
	}

	/**
	 * Announce this node to newly resolved peers.
	 */
	void peersFound() {
		this.loop.announceSoon();
	}

	void announceSoon() {
		this.loop.expedite();
	}

	public List<GossipInterface> interfaces() {
		return this.diagnosis.interfaces(this.wallClock);
	}

	public List<GossipRefusal> refusals() {
		return this.refusals.list();
	}

	List<String> problems() {
		return this.diagnosis.problems(this.transport.nanoTime());
	}

	public List<GossipNode> nodes() {
		return this.loop.view()
			.members()
			.stream()
			.map(this::current)
			.sorted(Comparator.comparing(GossipNode::name))
			.toList();
	}

	/**
	 * Explain why a node is up or missing.
	 */
	public List<String> explain(NodeName name, NodeName self, GossipStatus status) {
		Member member = this.loop.view().member(name);
		String departure = this.departures.explain(name, member);
		if (departure != null) {
			return Stream.concat(Stream.of(departure), status.problems().stream()).toList();
		}
		List<String> sentences = new ArrayList<>(
				Explanation.of(name, self, (member != null) ? current(member) : null, status));
		String stall = (this.links != null) ? this.links.stall(name) : null;
		if (stall != null && member != null && member.state() != NodeState.DISCOVERED) {
			sentences.add("Its link has stalled: " + stall + ".");
		}
		Duration every = this.loop.view().announcesEvery(name);
		if (every != null) {
			sentences.add("It " + Explanation.describeSlowerInterval(every, this.interval) + ".");
		}
		return List.copyOf(sentences);
	}

	/**
	 * Return whether any node is announcing itself that is not up yet but may still come
	 * up.
	 */
	public boolean isConnecting() {
		long now = this.transport.nanoTime();
		MembershipView view = this.loop.view();
		return view.members()
			.stream()
			.anyMatch((member) -> member.state() == NodeState.DISCOVERED
					&& now - member.lastHeardAt() < 2 * this.interval.toNanos() && this.departures.cause(member) == null
					&& !view.isExcluded(member.name()));
	}

	/**
	 * Return whether this node may not have found the others yet. The time is real even
	 * on a test network, because callers wait for it to pass.
	 */
	public boolean isJoining() {
		return this.joinWindow.isOpen(System.nanoTime());
	}

	private boolean isAlone() {
		return this.loop.view().members().stream().allMatch((member) -> member.state() == NodeState.DISCOVERED);
	}

	public Optional<GossipNode> node(NodeName name) {
		return Optional.ofNullable(this.loop.view().member(name)).map(this::current);
	}

	public List<GossipNode> trustedNodes() {
		return this.trusted.list();
	}

	void localAddresses(List<InetAddress> addresses) {
		this.trusted.localAddresses(addresses);
	}

	public void publishMetadata() {
		this.trusted.localStateChanged();
		if (this.links != null) {
			this.links.publishMetadata();
		}
	}

	public void publishReadiness() {
		this.trusted.localStateChanged();
		if (this.links != null) {
			this.links.publishReadiness();
		}
	}

	/**
	 * Wait until all nodes have acknowledged this node's current readiness.
	 * @return the nodes that did not in time
	 */
	public List<NodeName> awaitAcknowledgements(Duration timeout) throws InterruptedException {
		return (this.links != null) ? this.links.awaitAcknowledgements(timeout) : List.of();
	}

	@Override
	public void linkUp(NodeLink link) {
		NodeName node = link.node();
		this.reporting.connectTimes().linked(node);
		String refusal = this.environments.check(link);
		if (refusal != null && this.links != null) {
			this.departures.up(node);
			this.loop.input((membership, now) -> membership.excluded(node, link.remote(), refusal, now));
			this.links.exclude(link, refusal);
			return;
		}
		this.trusted.linked(node, link.remote());
		if (this.links != null) {
			this.links.linked(link);
		}
		boolean local = this.trusted.mayBeProxied(link.remote());
		this.loop.input((membership, now) -> membership.linkUp(node, link.remote(), link.sendsMetadata(), local, now));
	}

	@Override
	public void metadataReceived(NodeName node, Term message) {
		if (Metadata.leaveMessage().equals(message)) {
			this.leaving.add(node);
		}
		PublishedMetadata published = Metadata.read(node, message);
		if (published != null) {
			this.loop.input((membership, now) -> membership.metadataReceived(node, published, now));
		}
	}

	@Override
	public void linkDown(NodeName node, String reason) {
		this.trusted.unlinked(node);
		this.environments.unlinked(node);
		if (this.links != null) {
			this.links.unlinked(node);
		}
		String cause = this.leaving.remove(node) ? Departures.LEFT : reason;
		this.loop.input((membership, now) -> membership.linkDown(node, cause, now));
	}

	@Override
	public void connectFailed(NodeName node, String reason) {
		this.reporting.connectTimes().failed(node);
		String mismatch = KeyMismatch.explain(reason, this.cookies);
		String cause = (mismatch != null) ? mismatch : reason;
		if (mismatch != null || reason.endsWith(LinkEncryption.REFUSAL)) {
			this.reporting.warnings().warn(RateLimitedLog.Kind.LINK, () -> "Cannot link with " + node + ": " + cause);
		}
		if (this.links != null) {
			this.links.connectFailed(node, cause);
		}
		this.loop.input((membership, now) -> membership.connectFailed(node, cause, now));
	}

	@Override
	public void probeAnswered(NodeName node) {
		this.loop.input((membership, now) -> membership.probeAnswered(node, now));
	}

	@Override
	public void refused(NodeName node, InetAddress remote, HandshakeException.Reason cause, String detail) {
		String reason = Objects.requireNonNullElse(KeyMismatch.explain(detail, this.cookies), detail);
		this.reporting.warnings()
			.warn(RateLimitedLog.Kind.LINK,
					() -> "Refused a link to " + node + " from " + remote.getHostAddress() + ": " + reason);
		this.loop.input((membership, now) -> membership.linkRefused(node, reason));
	}

	@Override
	public void droppingBegan(String process, int waiting, NodeName from) {
		this.dropping.began(process, waiting, from);
	}

	@Override
	public void droppingEnded(String process, long count) {
		this.dropping.ended(process, count);
	}

	@Override
	public void registered() {
		if (this.diagnosis.registration().registered()) {
			this.reporting.logger().info("Cluster '" + this.cluster + "': this node is registered with EPMD again");
		}
		this.loop.expedite();
	}

	@Override
	public void notRegistered(String reason, boolean nameRefused) {
		this.diagnosis.registration().unregistered(reason, nameRefused, this.transport.nanoTime());
	}

	@Override
	public void ticked(long now) {
		this.diagnosis.ticked(now);
		isJoining();
		long before = this.reviewedAt.get();
		if (this.links != null && now - before >= this.interval.toNanos() / 2
				&& this.reviewedAt.compareAndSet(before, now)) {
			this.links.review(this.loop.view().members(), now);
		}
		String unregistered = this.diagnosis.registration().takeUnreportedProblem(now);
		if (unregistered != null) {
			this.reporting.warnings().warn(RateLimitedLog.Kind.REGISTRATION, () -> unregistered);
		}
	}

	@Override
	public void announce() {
		this.announcer.announce();
	}

	@Override
	public void discovered(Member member) {
		this.reporting.publish((service) -> new NodeDiscoveredEvent(service, node(member)));
	}

	@Override
	public void up(Member member) {
		this.departures.up(member.name());
		this.trusted.put(node(member));
		if (this.links != null) {
			this.links.up(member, this.loop.view());
			this.links.acknowledge(member);
		}
		this.reporting.publish((service) -> new NodeUpEvent(service, node(member)));
	}

	@Override
	public void down(Member member, NodeDownReason reason) {
		this.trusted.remove(member.name());
		this.departures.down(member, reason, this.transport.nanoTime());
		if (this.links != null) {
			this.links.down(member.name(), reason);
		}
		this.reporting.publish((service) -> new NodeDownEvent(service, node(member), reason));
	}

	@Override
	public void metadataChanged(Member member) {
		boolean changed = this.trusted.put(node(member));
		if (this.links != null) {
			this.links.acknowledge(member);
		}
		if (changed) {
			this.reporting.publish((service) -> new NodeMetadataEvent(service, node(member)));
		}
	}

	@Override
	public void slower(Member member, Duration every) {
		this.reporting.warnings()
			.defer(RateLimitedLog.Kind.INTERVAL,
					() -> member.name() + " " + Explanation.describeSlowerInterval(every, this.interval) + ".");
	}

	@Override
	public void connect(Member member, int linkPort) {
		if (this.links == null) {
			return;
		}
		this.reporting.connectTimes().begin(member.name());
		try {
			this.links.connect(member, linkPort, (reason, problem) -> {
				this.reporting.connectTimes().refused(member.name(), reason);
				this.loop.input((membership, now) -> membership.connectRefused(member.name(), problem, now));
			});
		}
		catch (RuntimeException | Error ex) {
			connectFailed(member.name(), ex.toString());
		}
	}

	@Override
	public void probe(Member member, boolean byDatagram) {
		if (this.links != null) {
			this.links.probe(member, byDatagram);
		}
	}

	@Override
	public void close(Member member, String cause) {
		if (this.links != null) {
			this.links.disconnect(member.name(), cause);
		}
	}

	private GossipNode node(Member member) {
		return this.wallClock.toNode(member);
	}

	/**
	 * Describe a member for a query, with the most useful reason why it is not up.
	 */
	private GossipNode current(Member member) {
		if (member.state() != NodeState.DISCOVERED) {
			return node(member);
		}
		String cause = this.departures.cause(member);
		if (cause == null && this.links != null) {
			cause = this.links.stall(member.name());
		}
		return this.wallClock.toNode(member, (cause != null) ? cause : member.downCause());
	}

}
