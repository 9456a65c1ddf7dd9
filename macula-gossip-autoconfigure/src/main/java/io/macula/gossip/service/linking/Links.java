package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.membership.Readiness;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.config.Metadata;
import io.macula.gossip.service.diagnostics.Registration;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.peers.LearnedPeers;
import org.jspecify.annotations.Nullable;

/**
 * Manages the links of one session. Only {@link #open()} and {@link #close()} block.
 * Thread-safe.
 */
public final class Links {

	private final LinkLayer node;

	private final AnnouncementChannel channel;

	private final MetadataExchange metadataExchange;

	/**
	 * The format of UDP challenges; {@code null} if the transport does not use sockets.
	 */
	private final @Nullable ChallengeFormat challengeFormat;

	private final @Nullable PendingChallenges challenges;

	private final @Nullable ChallengeResponder responder;

	private final DialRule rule;

	private final @Nullable PeerExchange peerExchange;

	private final StalledLinks stalls;

	private final ErlangNodes erlangNodes;

	private final LearnedPeers learned;

	private final NodeName self;

	private final @Nullable String environment;

	private final LocalState local;

	private final DrainAcknowledgements acknowledgements = new DrainAcknowledgements();

	private final Object sending = new Object();

	private final Registration registration;

	private final LongSupplier time;

	private final int configuredPort;

	private final int groupPort;

	private final ThreadPoolExecutor handlers;

	/**
	 * Create the links without starting them.
	 * @param settings the settings
	 * @param cookies the cookies and keys that authenticate links
	 * @param self the name of this node
	 * @param channel the channel for challenges and responses
	 * @param listener receives link events, on one thread, one call at a time
	 * @param local the metadata and readiness of this node
	 * @param registration reports whether another node has this node's name
	 * @param reporting receives warnings
	 * @param learned receives the peers that other nodes report
	 * @param announceSoon called when there are new peers
	 * @throws GossipConfigurationException if this node cannot link under its name
	 */
	public Links(GossipSettings settings, CookieChoice cookies, NodeName self, AnnouncementChannel channel,
			DistributionListener listener, LocalState local, Registration registration, Reporting reporting,
			LearnedPeers learned, Runnable announceSoon) {
		this.self = self;
		this.environment = settings.environment();
		this.local = local;
		this.learned = learned;
		this.registration = registration;
		this.time = settings.transport()::nanoTime;
		this.configuredPort = settings.links().getPort();
		this.groupPort = settings.group().getPort();
		this.channel = channel;
		// Separate from the application's pools. A handler may wait for another, so each
		// has a thread while it has messages. Pending messages queue in the mailboxes.
		this.handlers = settings.threads().elastic("gossip-" + settings.cluster() + "-handler");
		this.node = settings.transport()
			.createLinks(
					new DistributionSettings(self, cookies.cookies(), settings.links(), limits(settings), this.handlers,
							cookies.open(), scope(settings, channel), settings.environment(), settings.encryption()),
					listener);
		ChallengeFormat format = settings.transport().requiresChallenge() ? new ChallengeFormat(cookies.secrets())
				: null;
		this.challengeFormat = format;
		this.challenges = (format != null && !cookies.keys().isEmpty()) ? new PendingChallenges(format, channel,
				this.groupPort, settings.threads().timer("gossip-" + settings.cluster() + "-ask"), reporting.warnings())
				: null;
		this.responder = (format != null) ? new ChallengeResponder(format, self, this::port, this.node, channel,
				this.challenges, settings.transport()::nanoTime) : null;
		this.rule = new DialRule(settings, self, this.node, this.challenges, cookies.keys());
		this.peerExchange = (settings.peerExchange() && !settings.open() && format != null)
				? new PeerExchange(settings, self, this.node, learned, announceSoon) : null;
		this.erlangNodes = new ErlangNodes(settings, self, this.node, this.rule::wasLinked, reporting.logger());
		this.stalls = new StalledLinks(settings, this.node, reporting.warnings());
		this.metadataExchange = new MetadataExchange(
				settings.threads().pool("gossip-" + settings.cluster() + "-metadata", 1, Integer.MAX_VALUE),
				settings.applicationName(), local::metadata, this::sendMetadata,
				(failure) -> reporting.warnings()
					.defer("Failed to read local metadata; sending the previous values", failure),
				settings.transport()::tracked);
		this.node.register(ReservedNames.METADATA, (message) -> Metadata.isRequest(message.body())
				? Metadata.message(self, this.metadataExchange.readMetadata()) : null);
		this.node.register(ReservedNames.DRAINED, (message) -> {
			if (message.body() instanceof IntegerTerm serial && serial.isLong()) {
				this.acknowledgements.acknowledged(message.node(), serial.longValue());
			}
			return null;
		});
	}

	private void sendMetadata(NodeName to, PublishedMetadata metadata) {
		// Read and queue the readiness in one step, or an older value could be sent last
		synchronized (this.sending) {
			this.node.sendState(to, ReservedNames.METADATA,
					this.acknowledgements.takesReadiness(to)
							? Metadata.message(this.self, metadata, this.local.readiness())
							: Metadata.message(this.self, metadata));
		}
	}

	public void open() {
		this.metadataExchange.prepare();
		try {
			this.node.start();
			this.erlangNodes.review();
		}
		catch (IOException ex) {
			throw new GossipConfigurationException("distribution.port",
					"Links cannot be accepted on TCP port " + this.configuredPort + ": " + ex.getMessage() + ".",
					"Stop the program that uses the port, or remove the property to let the system choose a port.", ex);
		}
	}

	/**
	 * Return the responder for incoming challenges, or {@code null} if the transport does
	 * not use sockets.
	 */
	public @Nullable ChallengeResponder responder() {
		return this.responder;
	}

	/**
	 * Return the TCP port that other nodes should dial, or 0 if they should not connect.
	 */
	public int port() {
		return isNameTaken() ? 0 : this.node.port();
	}

	private boolean isNameTaken() {
		return this.registration.isNameTaken(this.time.getAsLong());
	}

	/**
	 * Connect to a node if that is allowed. A refusal means that no attempt was made.
	 */
	public void connect(Member member, int linkPort, BiConsumer<ConnectRefusal, String> refused) {
		if (isNameTaken()) {
			refused.accept(ConnectRefusal.NAME_TAKEN, "another node on this host has the same name as this node");
			return;
		}
		ThreadFaults.recordingErrors(() -> this.rule.connect(member, linkPort, refused)).run();
	}

	public void connectFailed(NodeName node, String cause) {
		this.erlangNodes.connectFailed(node, cause);
	}

	/**
	 * Handle a new link, before it is reported elsewhere, and send this node's metadata
	 * over it.
	 */
	public void linked(NodeLink link) {
		this.rule.linked(link);
		this.acknowledgements.linked(link);
		this.metadataExchange.sendInitial(link.node());
	}

	/**
	 * Close a new link to another environment, and stop announcing to its node.
	 */
	public void exclude(NodeLink link, String reason) {
		this.learned.exclude(link.node(), new InetSocketAddress(link.remote(), this.groupPort));
		this.node.closeGracefully(link.node(), reason);
	}

	/**
	 * Discard the state of a closed link.
	 */
	public void unlinked(NodeName node) {
		this.metadataExchange.forget(node);
		this.acknowledgements.unlinked(node);
		this.stalls.unlinked(node);
	}

	/**
	 * Handle a node coming up.
	 */
	public void up(Member member, MembershipView view) {
		this.rule.up(member);
		if (this.peerExchange != null) {
			this.peerExchange.up(member.name(), view.members());
		}
	}

	public void down(NodeName node, NodeDownReason reason) {
		if (this.peerExchange != null) {
			this.peerExchange.down(node, reason);
		}
	}

	/**
	 * Do the periodic work. Called about once per interval.
	 */
	public void review(Collection<Member> members, long now) {
		if (this.peerExchange != null) {
			this.peerExchange.review(members, now);
		}
		this.stalls.review(members, now);
		this.erlangNodes.review();
	}

	/**
	 * Return why a node's link delivers no data, or {@code null} if it does.
	 */
	public @Nullable String stall(NodeName node) {
		return this.stalls.describe(node);
	}

	/**
	 * Send this node's metadata to all linked nodes of its environment.
	 */
	public void publishMetadata() {
		this.metadataExchange.send(this.node.links()
			.stream()
			.filter((link) -> link.belongsTo(this.environment))
			.map(NodeLink::node)
			.toList());
	}

	/**
	 * Send this node's readiness to the nodes that read it.
	 */
	public void publishReadiness() {
		this.metadataExchange.send(this.acknowledgements.nodes());
	}

	/**
	 * Notify a node that is not ready that this one no longer routes to it.
	 */
	public void acknowledge(Member member) {
		Readiness readiness = member.published().readiness();
		if (!readiness.ready() && this.acknowledgements.takesReadiness(member.name())) {
			this.node.sendState(member.name(), ReservedNames.DRAINED, IntegerTerm.of(readiness.serial()));
		}
	}

	/**
	 * Wait until all nodes have acknowledged this node's current readiness.
	 * @return the nodes that did not in time
	 */
	public List<NodeName> awaitAcknowledgements(Duration timeout) throws InterruptedException {
		return this.acknowledgements.await(this.local.readiness().serial(), timeout);
	}

	/**
	 * Probe a node once, over its link or by UDP.
	 */
	public void probe(Member member, boolean byDatagram) {
		if (byDatagram) {
			sendChallenge(member);
		}
		else {
			this.node.probe(member.name());
		}
	}

	/**
	 * Send a challenge to the node's source socket and also to the cluster's port, which
	 * may be the only one that a firewall allows.
	 */
	private void sendChallenge(Member member) {
		ChallengeFormat challengeFormat = this.challengeFormat;
		if (challengeFormat != null) {
			int key = ThreadLocalRandom.current().nextInt(challengeFormat.keys());
			byte[] challenge = challengeFormat.challenge(member.name(), ChallengeFormat.newNonce(), key);
			send(member.source(), challenge);
			send(new InetSocketAddress(member.address(), this.groupPort), challenge);
		}
	}

	private void send(@Nullable InetSocketAddress to, byte[] challenge) {
		try {
			if (to != null) {
				this.channel.send(to, challenge);
			}
		}
		catch (IOException ex) {
			// The next probe retries
		}
	}

	public void disconnect(NodeName name, String cause) {
		this.node.disconnect(name, cause);
	}

	public LinkLayer node() {
		return this.node;
	}

	public void close() {
		Teardown.run(this.erlangNodes::close, this.metadataExchange::close, this::sendLeaveMessage, this.node::close,
				this.rule::close, () -> {
					if (this.challenges != null) {
						this.challenges.close();
					}
				}, this.handlers::shutdown);
	}

	private void sendLeaveMessage() {
		this.acknowledgements.nodes()
			.forEach((node) -> this.node.sendState(node, ReservedNames.METADATA, Metadata.leaveMessage()));
	}

	private static ListeningScope scope(GossipSettings settings, AnnouncementChannel channel) {
		return switch (settings.links().getListenOn()) {
			case CHOSEN -> ListeningScope.of(channel::isSelected);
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
