package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.MaculaFormat;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.diagnostics.Diagnosis;
import io.macula.gossip.service.diagnostics.KeyMismatch;
import io.macula.gossip.service.diagnostics.Registration;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.peers.LearnedPeers;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Wires the link layer to the parts that dial, probe and exchange state. Thread-safe.
 */
public final class DistributionLinks implements Links {

	private final LinkLayer node;

	private final StateExchange state;

	private final NodeDownRelay nodeDownRelay;

	private final DatagramProbes probes;

	private final @Nullable PendingChallenges challenges;

	private final @Nullable ChallengeResponder responder;

	private final DialRule rule;

	private final @Nullable PeerExchange peerExchange;

	private final StalledLinks stalls;

	private final UnlinkableNodes unlinkable;

	private final RefusalCheck refusals;

	private final ErlangNodes erlangNodes;

	private final LearnedPeers learned;

	private final Registration registration;

	private final KeyMismatch keyMismatch;

	private final LinkEncryption encryption;

	private final LongSupplier time;

	private final int configuredPort;

	private final int groupPort;

	/**
	 * If so, a node without an announced port has a key, and would count this open node's
	 * challenge as forged.
	 */
	private final boolean portsAreAnnounced;

	private final ThreadPoolExecutor handlers;

	/**
	 * Create the links without starting them.
	 * @param settings the settings
	 * @param cookies the cookies and keys that authenticate links
	 * @param self the name of this node
	 * @param channel the channel for challenges and responses
	 * @param listener receives link events, on one thread, one call at a time
	 * @param local the metadata and readiness of this node
	 * @param diagnosis knows of nodes with this node's name, or with another key
	 * @param reporting receives warnings
	 * @param learned receives the peers that other nodes report
	 * @param announceSoon called when there are new peers
	 * @param trusted tells whether a node at an address is trusted
	 * @throws GossipConfigurationException if this node cannot link under its name
	 */
	public DistributionLinks(GossipSettings settings, CookieChoice cookies, NodeName self, AnnouncementChannel channel,
			DistributionListener listener, LocalState local, Diagnosis diagnosis, Reporting reporting,
			LearnedPeers learned, Runnable announceSoon, Predicate<InetAddress> trusted) {
		this.learned = learned;
		this.registration = diagnosis.registration();
		this.keyMismatch = diagnosis.keyMismatch();
		this.encryption = settings.collaborators().encryption();
		this.time = settings.transport()::nanoTime;
		this.configuredPort = settings.links().getPort();
		this.groupPort = settings.group().getPort();
		this.portsAreAnnounced = settings.open() && settings.collaborators().format() instanceof MaculaFormat;
		// Separate from the application's pools. A handler may wait for another, so each
		// has a thread while it has messages. Pending messages queue in the mailboxes.
		this.handlers = settings.threads().elastic("gossip-" + settings.cluster() + "-handler");
		this.node = settings.transport()
			.createLinks(
					new DistributionSettings(self, cookies.cookies(), settings.links(), limits(settings), this.handlers,
							cookies.open(), scope(settings, channel), settings.environment(), this.encryption),
					listener);
		ChallengeFormat format = settings.transport().requiresChallenge() ? new ChallengeFormat(cookies.secrets())
				: null;
		this.probes = new DatagramProbes(format, channel, this.groupPort);
		this.refusals = new RefusalCheck(this.probes, settings.threads(), settings.cluster());
		this.unlinkable = new UnlinkableNodes(settings.cluster(), reporting.logger(),
				(address) -> settings.authenticated() || (cookies.open() && trusted.test(address)));
		this.challenges = (format != null && !cookies.keys().isEmpty()) ? new PendingChallenges(format, channel,
				this.groupPort, settings.threads().timer("gossip-" + settings.cluster() + "-ask"), reporting.warnings())
				: null;
		this.responder = (format != null) ? new ChallengeResponder(format, self, this::port, this.node, channel,
				this.challenges, this.refusals::responseReceived, settings.transport()::nanoTime) : null;
		this.rule = new DialRule(settings, new UnansweredChallenge(settings, self, this.keyMismatch), this.node,
				this.challenges, cookies.keys(), trusted, this.unlinkable::dialled);
		this.peerExchange = (settings.peerExchange() && !settings.open() && format != null)
				? new PeerExchange(settings, self, this.node, learned, announceSoon) : null;
		this.erlangNodes = new ErlangNodes(settings, self, this.node, this.rule::wasLinked, reporting.logger());
		this.stalls = new StalledLinks(settings, this.node, reporting.warnings());
		this.state = new StateExchange(settings, self, this.node, local, reporting, trusted);
		this.nodeDownRelay = new NodeDownRelay(settings, self, this.node);
	}

	@Override
	public void open() {
		this.state.prepare();
		if (this.challenges != null) {
			this.challenges.start();
		}
		try {
			this.node.start();
			this.erlangNodes.review();
		}
		catch (IOException ex) {
			throw new GossipConfigurationException("distribution.port",
					"Links cannot be accepted on TCP port " + this.configuredPort + ": " + LogText.messageOf(ex) + ".",
					"Stop the program that uses the port, or remove the property to let the system choose a port.", ex);
		}
	}

	@Override
	public @Nullable ChallengeResponder responder() {
		return this.responder;
	}

	@Override
	public int port() {
		return isNameTaken() ? 0 : this.node.port();
	}

	private boolean isNameTaken() {
		return this.registration.isNameTaken(this.time.getAsLong());
	}

	@Override
	public void connect(Member member, int linkPort, BiConsumer<ConnectRefusal, String> refused) {
		if (isNameTaken()) {
			refused.accept(ConnectRefusal.NAME_TAKEN, "another node on this host has the same name as this node");
			return;
		}
		ThreadFaults
			.recordingErrors(() -> this.rule.connect(member, linkPort,
					refused.andThen((reason, problem) -> refused(member, reason, problem))))
			.run();
	}

	private void refused(Member member, ConnectRefusal reason, String problem) {
		this.unlinkable.refused(member.name(), reason);
		if (reason == ConnectRefusal.UNPROVEN && this.keyMismatch.wasSeenFrom(member.address())) {
			// The refusal of its own challenge or handshake has named the cookie
			warned(member.name(), problem);
		}
	}

	@Override
	public void connectFailed(NodeName node, ConnectFailure failure) {
		this.erlangNodes.connectFailed(node, failure);
		this.unlinkable.failed(node, failure);
	}

	@Override
	public void linked(NodeLink link) {
		this.rule.linked(link);
		this.unlinkable.linked(link.node());
		this.state.linked(link);
		this.nodeDownRelay.linked(link);
	}

	@Override
	public void exclude(NodeLink link, String reason) {
		this.learned.exclude(link.node(), new InetSocketAddress(link.remote(), this.groupPort));
		this.unlinkable.linked(link.node());
		this.node.closeGracefully(link.node(), reason);
	}

	@Override
	public void unlinked(NodeName node) {
		this.state.unlinked(node);
		this.stalls.unlinked(node);
	}

	@Override
	public void up(Member member, MembershipView view) {
		this.rule.up(member);
		if (this.peerExchange != null) {
			this.peerExchange.up(member.name(), view.members());
		}
	}

	@Override
	public void down(NodeName node, NodeDownReason reason) {
		if (this.peerExchange != null) {
			this.peerExchange.down(node, reason);
		}
	}

	@Override
	public void review(MembershipView view, long now) {
		Collection<Member> members = view.members();
		if (this.peerExchange != null) {
			this.peerExchange.review(members, now);
		}
		this.stalls.review(members, view, now);
		if (this.challenges != null) {
			this.challenges.setMembers(members.size());
		}
		this.unlinkable.review(members.stream()
			.filter((member) -> member.state() == NodeState.DISCOVERED && !hasOwnWarning(member.name(), view))
			.toList(), now);
		this.refusals.review(members);
		this.erlangNodes.review();
	}

	private boolean hasOwnWarning(NodeName node, MembershipView view) {
		return view.isExcluded(node) || this.stalls.describe(node) != null || this.erlangNodes.hasReported(node)
				|| isNameTaken() || this.encryption.problem() != null;
	}

	@Override
	public @Nullable String stall(NodeName node) {
		return this.stalls.describe(node);
	}

	@Override
	public void warned(NodeName node, String reason) {
		this.unlinkable.warnedElsewhere(node, reason);
	}

	@Override
	public List<String> rareCauses(NodeName node) {
		return this.unlinkable.isUnproven(node) ? List.of(UnansweredChallenge.rareCauses()) : List.of();
	}

	@Override
	public List<String> warnings() {
		return Stream
			.concat(Stream.ofNullable(this.registration.limitation(this.time.getAsLong())),
					this.unlinkable.warnings().stream())
			.toList();
	}

	@Override
	public void prepareRefusalCheck(Member member, int linkPort) {
		long incarnation = incarnation(member.name());
		if (incarnation == 0 || this.responder == null) {
			return;
		}
		if (this.portsAreAnnounced) {
			this.refusals.announced(member, linkPort);
		}
		else {
			this.refusals.challenge(member, incarnation, this.time.getAsLong());
		}
	}

	@Override
	public CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout) {
		return this.refusals.start(node, timeout);
	}

	@Override
	public void publishMetadata() {
		this.state.publishMetadata();
	}

	@Override
	public void publishReadiness() {
		this.state.publishReadiness();
	}

	@Override
	public void acknowledge(Member member) {
		this.state.acknowledge(member);
	}

	@Override
	public List<NodeName> awaitAcknowledgements(Duration timeout) throws InterruptedException {
		return this.state.awaitAcknowledgements(timeout);
	}

	@Override
	public void probe(Member member, boolean byDatagram) {
		if (byDatagram) {
			this.probes.probe(member);
		}
		else {
			this.node.probe(member.name());
		}
	}

	@Override
	public void disconnect(NodeName name, String cause) {
		this.node.disconnect(name, cause);
	}

	@Override
	public void attach(Consumer<LinkLayer> user) {
		user.accept(this.node);
	}

	@Override
	public boolean isJvm(NodeName node) {
		NodeLink link = this.node.link(node);
		return link != null && link.sendsMetadata();
	}

	@Override
	public boolean isExpected(NodeName node) {
		return this.erlangNodes.includes(node);
	}

	@Override
	public boolean isEncrypted(NodeName node) {
		NodeLink link = this.node.link(node);
		return link != null && link.encrypted();
	}

	@Override
	public long incarnation(NodeName node) {
		NodeLink link = this.node.link(node);
		return (link != null) ? link.incarnation() : 0;
	}

	@Override
	public void close() {
		Teardown.run(this.erlangNodes::close, this.state::close, this.node::close, this.rule::close,
				this.refusals::close, () -> {
					if (this.challenges != null) {
						this.challenges.close();
					}
				}, this.handlers::shutdown);
	}

	private static ListeningScope scope(GossipSettings settings, AnnouncementChannel channel) {
		return switch (settings.links().getListenOn()) {
			case CHOSEN -> new ListeningScope(channel::isSelected);
			case ALL -> ListeningScope.everywhere();
		};
	}

	private static DistributionLimits limits(GossipSettings settings) {
		DistributionLimits defaults = DistributionLimits.defaults();
		int message = (int) settings.links().getMaxMessageSize().toBytes();
		return new DistributionLimits(message, defaults.queuedFrames(), Math.max(defaults.queuedBytes(), 2L * message),
				defaults.incomingBytes(), defaults.outgoingBytes(), settings.membership().maxNodes(),
				defaults.connecting(), defaults.accepting(), defaults.mailbox(), defaults.calls());
	}

}
