package io.macula.gossip.service.runtime;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.membership.Member;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.InterfaceBinding;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.dispatch.MessageTrust;
import io.macula.gossip.service.linking.DistributionLinks;
import io.macula.gossip.service.linking.Links;
import io.macula.gossip.service.linking.NoLinks;
import io.macula.gossip.service.loop.GossipLoop;
import io.macula.gossip.service.peers.Peers;

/**
 * This node's participation in the cluster under one node name. Wires, opens and closes
 * the sockets, the links and the gossip loop.
 */
public final class GossipSession {

	/**
	 * How long the first announcement waits for EPMD, without which BEAM nodes could not
	 * connect.
	 */
	private static final long REGISTRATION_NANOS = Duration.ofMillis(500).toNanos();

	private final SessionState state;

	private final LocalState local;

	private final GossipLoop loop;

	private final Links links;

	private final SessionQueries queries;

	private final MessageTrust messageTrust;

	private final Announcer announcer;

	private final ReceivingThread receiver;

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
		long now = settings.transport().nanoTime();
		CookieChoice cookies = settings.cookies();
		this.local = local;
		this.state = SessionState.create(settings, self, reporting, local, now);
		LinkInputs inputs = new LinkInputs(this, this.state);
		this.loop = new GossipLoop(settings, (cookies != null) ? now + REGISTRATION_NANOS : now, reporting,
				new SessionEffects(this, this.state, inputs, now), now);
		this.links = (cookies != null)
				? new DistributionLinks(settings, cookies, self, channel, inputs, local, this.state.diagnosis(),
						reporting, peers.learned(), this.loop::announceSoon, this.state.trusted()::isTrusted)
				: new NoLinks();
		this.messageTrust = settings.admitsUntrustedMachines()
				? new MessageTrust(settings, self, this.state.trusted()::isTrusted, reporting.warnings())
				: MessageTrust.ALL;
		this.queries = new SessionQueries(this.state, this.loop, this.links, peers);
		this.announcer = new Announcer(settings, channel, self, this.links::port, peers, this.state.diagnosis(),
				reporting, pollNetwork);
		this.receiver = new ReceivingThread(channel,
				new AnnouncementReceiver(settings, self, channel, this.loop, peers, this.links.responder(),
						this.state.diagnosis(), this.state.outage(), reporting),
				settings.interval(), "gossip-" + settings.cluster() + "-receive");
	}

	/**
	 * Join the cluster.
	 * @param interfaces the interfaces in use
	 * @throws GossipConfigurationException if links cannot be accepted as configured
	 */
	void open(List<InterfaceBinding> interfaces) {
		networkChanged(interfaces);
		this.links.open();
		if (!this.state.settings().standalone()) {
			this.receiver.start();
			this.loop.open();
		}
	}

	/**
	 * Leave the cluster. Receiving stops before the leave datagram is sent.
	 */
	void close() {
		Teardown.run(this.loop::close, this.announcer::stop, this.links::close,
				this.state.reporting().connectTimes()::clear, this.receiver::close, this::sendLeaveDatagram);
	}

	/**
	 * Linked nodes need none, because they see the link close.
	 */
	private void sendLeaveDatagram() {
		if (this.state.settings().membership().mode() == ConnectionMode.HEARTBEAT && !this.local.hasCrashed()) {
			this.announcer.leave(this.state.settings().collaborators().clock().millis());
		}
	}

	public Links links() {
		return this.links;
	}

	public SessionQueries queries() {
		return this.queries;
	}

	MessageTrust messageTrust() {
		return this.messageTrust;
	}

	GossipLoop loop() {
		return this.loop;
	}

	/**
	 * Replace a tick that the scheduler has lost, and warn if it runs none.
	 */
	void watchLoop(long now) {
		this.loop.keepTicking();
		this.state.warnIfLoopIsBlocked(now);
	}

	Announcer announcer() {
		return this.announcer;
	}

	public void announceOnThisThread() {
		this.loop.announced();
		this.announcer.announce();
	}

	/**
	 * Called when the set of interfaces in use has changed.
	 */
	void networkChanged(List<InterfaceBinding> interfaces) {
		this.state.trusted().interfaces(interfaces.stream().map(InterfaceBinding::address).toList());
		this.state.diagnosis().networkChanged(interfaces, this.state.settings().transport().nanoTime());
	}

	void localAddresses(List<InetAddress> addresses) {
		this.state.trusted().localAddresses(addresses);
	}

	public void prepareRefusalCheck(NodeName node) {
		Member member = this.loop.view().member(node);
		if (member != null) {
			this.links.prepareRefusalCheck(member, this.loop.view().linkPort(node));
		}
	}

	public void publishMetadata() {
		this.state.trusted().localStateChanged();
		this.links.publishMetadata();
	}

	public void publishReadiness() {
		this.state.trusted().localStateChanged();
		this.links.publishReadiness();
	}

}
