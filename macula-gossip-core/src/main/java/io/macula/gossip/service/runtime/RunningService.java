package io.macula.gossip.service.runtime;

import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.NodeName;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.membership.Membership;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.InterfaceBinding;
import io.macula.gossip.multicast.NetworkState;
import io.macula.gossip.net.Backoff;
import io.macula.gossip.net.QuietClose;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.dispatch.MessageTrust;
import io.macula.gossip.service.dispatch.Messenger;
import io.macula.gossip.service.peers.FixedPeers;
import io.macula.gossip.service.peers.LearnedPeers;
import io.macula.gossip.service.peers.PeerLookUps;
import io.macula.gossip.service.peers.Peers;
import io.macula.gossip.service.peers.SourcedPeers;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * The service's state from start to stop. It monitors the network: the channel survives
 * network changes, and a session lasts as long as its node name is valid. Thread-safe.
 */
public final class RunningService {

	private static final int LOOK_UP_THREADS = 4;

	private static final Duration FIRST_LOOK_UP_TIMEOUT = Duration.ofMillis(500);

	private final GossipSettings settings;

	private final LocalNodeName name;

	private final Reporting reporting;

	private final Messenger messenger;

	private final LocalState local;

	private final AnnouncementChannel channel;

	private final ThreadPoolExecutor lookUps;

	private final Peers peers;

	private final NetworkMonitor networkMonitor;

	private volatile @Nullable GossipSession session;

	private volatile boolean hadSession;

	private volatile @Nullable String renameFailure;

	private final Backoff renameBackoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30), null);

	private long renameAt;

	/**
	 * The result of the last network poll.
	 */
	private volatile NetworkState network;

	private List<String> loggedProblems = List.of();

	/**
	 * The name of the last session that was opened.
	 */
	private @Nullable NodeName lastName;

	private boolean closed;

	/**
	 * Open the sockets; nothing is sent yet.
	 * @param settings the settings
	 * @param name the name of this node
	 * @param reporting receives events, counts and logs
	 * @param messenger sends over the links of the current session
	 * @param local the metadata and readiness of this node
	 * @throws GossipConfigurationException if the sockets cannot be opened as configured
	 */
	public RunningService(GossipSettings settings, LocalNodeName name, Reporting reporting, Messenger messenger,
			LocalState local) {
		if (settings.transport() == Transport.sockets()) {
			settings.callbacks().beforeSockets().accept(settings);
		}
		this.settings = settings;
		this.name = name;
		this.reporting = reporting;
		this.messenger = messenger;
		this.local = local;
		this.lookUps = settings.threads()
			.pool("gossip-" + settings.cluster() + "-peers",
					LOOK_UP_THREADS + settings.callbacks().peerSources().size());
		this.networkMonitor = new NetworkMonitor(settings.interval(), this::pollNetworkWatched, reporting.logger(),
				"gossip-" + settings.cluster() + "-network");
		this.peers = new Peers(settings.callbacks().peerSources(), settings.group().getPort(),
				new PeerLookUps(settings.transport()::lookUp, settings.transport().tracked(this.lookUps),
						this::peersFound),
				settings.membership().maxNodes(), settings.membership().limits().downAfter(),
				new LearnedPeers(settings.membership().maxNodes(), settings.membership().limits().forgetAfter()));
		this.channel = settings.transport()
			.openChannel(settings.group(), settings.ttl(), settings.interfaces(), settings.collaborators().format());
		try {
			this.network = this.channel.poll();
		}
		catch (RuntimeException | Error ex) {
			QuietClose.close(this.channel);
			throw ex;
		}
	}

	/**
	 * Join the cluster.
	 * @throws GossipConfigurationException if links cannot be accepted as configured
	 */
	public synchronized void open() {
		checkUnicast();
		this.peers.setLocalNode(this::isSelf,
				!this.settings.callbacks().peerSources().isEmpty()
						&& this.settings.callbacks().defaultMetadata().get().containsKey(ServiceMetadata.POD),
				this::isLinked);
		chooseInterfaceByPeers();
		openSession();
		logStart();
		logProblems();
		this.settings.threads().add(this.networkMonitor.thread());
		this.networkMonitor.start();
		this.networkMonitor.wakeUp();
	}

	private boolean isLinked() {
		GossipSession current = this.session;
		return current != null && !current.queries().isAlone();
	}

	private boolean isSelf(InetSocketAddress peer) {
		int port = this.settings.group().getPort();
		return this.settings.advertised().isSelf(peer, port) || (peer.getPort() == port
				&& (peer.getAddress().isLoopbackAddress() || this.network.addresses().contains(peer.getAddress())));
	}

	/**
	 * Resolve the peers before the node acquires its name, if they can affect the choice
	 * of interface. Peers that resolve later are handled like any other network change.
	 */
	private void chooseInterfaceByPeers() {
		boolean ipv4 = this.settings.group().getAddress() instanceof Inet4Address;
		long choices = this.network.addresses()
			.stream()
			.filter((address) -> address instanceof Inet4Address == ipv4 && !address.isLoopbackAddress()
					&& !address.isLinkLocalAddress())
			.count();
		if (choices < 2 || this.settings.callbacks().peerSources().isEmpty()) {
			return;
		}
		this.peers.refresh();
		long deadline = System.nanoTime() + FIRST_LOOK_UP_TIMEOUT.toNanos();
		while (this.peers.isLookingUp() && System.nanoTime() - deadline < 0) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
		}
		this.network = readNetworkState();
	}

	private NetworkState readNetworkState() {
		this.channel.preferRoutesTo(this.peers.configuredAddresses());
		return this.channel.poll();
	}

	private void checkUnicast() {
		String failure = this.channel.unicastFailure();
		if (failure == null) {
			return;
		}
		if (!this.settings.callbacks().peerSources().isEmpty()) {
			throw new GossipConfigurationException("port",
					failure + " macula.gossip.peers and peer sources need that port.",
					"Stop the program that holds the port, or give all nodes of the cluster another port.");
		}
		this.reporting.logger()
			.warn("Cluster '%s': %s Continuing with multicast only: announcements from nodes that list this host in macula.gossip.peers will not be received."
				.formatted(this.settings.cluster(), failure));
	}

	public synchronized void close() {
		this.closed = true;
		Teardown.run(this.networkMonitor::close, this::closeSession, this.reporting.warnings()::flush,
				this.lookUps::shutdownNow, () -> QuietClose.close(this.channel));
	}

	/**
	 * Return the session for this node's current name, or {@code null} while none can be
	 * opened.
	 */
	public @Nullable GossipSession session() {
		return this.session;
	}

	/**
	 * Return whether the first session has yet to be created. The node already counts as
	 * joining then, or the features would drop what they hold for the other nodes. Ask
	 * this before {@link #session()}, which may be created between the two calls.
	 */
	public boolean isOpening() {
		return !this.hadSession;
	}

	public List<GossipPeer> peers() {
		return this.peers.list();
	}

	public List<GossipPeer> learnedPeers() {
		return this.peers.listLearned(this.settings.transport().nanoTime());
	}

	public List<String> problems() {
		GossipSession current = this.session;
		String failure = this.renameFailure;
		if (current == null) {
			return (failure != null) ? List.of(failure) : List.of();
		}
		List<String> problems = new ArrayList<>(this.network.problems());
		problems.addAll(current.queries().problems());
		return problems;
	}

	/**
	 * Poll the network and apply any changes. New interfaces are used only once the node
	 * name is valid; otherwise nodes discovered under the old name would come up and
	 * immediately go down again.
	 * @return whether the network is as expected and the name is valid
	 */
	private synchronized boolean pollNetwork() {
		if (this.closed) {
			return true;
		}
		// A fallback in case the scheduler is not running
		this.reporting.warnings().flush();
		this.reporting.resumeDelivery().run();
		NetworkState found = readNetworkState();
		List<InterfaceBinding> before = this.network.interfaces();
		boolean changed = !found.interfaces().equals(before);
		this.network = found;
		long now = this.settings.transport().nanoTime();
		if (changed) {
			this.renameAt = now;
		}
		if (changed && !found.interfaces().isEmpty()) {
			this.reporting.logger().info("Cluster '" + this.settings.cluster() + "': now on " + describeInterfaces());
		}
		logProblems();
		logPeerProblems(now);
		GossipSession current = this.session;
		if (current != null) {
			current.watchLoop(now);
			current.localAddresses(found.addresses());
		}
		if (isRenameDue(current, now)) {
			rename(now);
		}
		else {
			this.channel.activate();
			if (changed && current != null) {
				current.networkChanged(found.interfaces());
				if (!before.containsAll(found.interfaces())) {
					current.loop().input(Membership::interfaceJoined);
				}
				current.loop().announceAtOnce();
			}
		}
		return found.settled() && this.session != null && this.name.matches(found);
	}

	private boolean pollNetworkWatched() {
		AtomicBoolean settled = new AtomicBoolean();
		this.settings.transport().tracked(Runnable::run).execute(() -> settled.set(pollNetwork()));
		return settled.get();
	}

	private void peersFound() {
		this.networkMonitor.wakeUp();
		GossipSession current = this.session;
		if (current != null) {
			current.loop().announceSoon();
		}
	}

	private boolean isRenameDue(@Nullable GossipSession current, long now) {
		if (current == null) {
			return !this.network.interfaces().isEmpty() && now - this.renameAt >= 0;
		}
		return this.name.isOutdated(this.network, now);
	}

	/**
	 * Leave under the old name and join under the new one, because links are bound to a
	 * name.
	 */
	private void rename(long now) {
		NodeName before = this.lastName;
		try {
			closeSession();
			openSession();
			this.renameFailure = null;
			this.renameBackoff.reset();
			this.reporting.logger()
				.info("Cluster '" + this.settings.cluster() + "': " + before + " is now " + this.name.get()
						+ ", because its address has changed");
		}
		catch (RuntimeException | Error ex) {
			this.renameAt = now + this.renameBackoff.nextNanos();
			String failure = "Failed to rejoin under the name of the new address: "
					+ ((ex instanceof GossipConfigurationException) ? ex.getMessage() : ex);
			this.renameFailure = failure;
			this.reporting.warnings().warn(RateLimitedLog.Kind.NETWORK, () -> failure);
		}
	}

	/**
	 * Open a session. The field is set before the first event, so that a listener that
	 * queries the service does not see an empty cluster.
	 */
	private void openSession() {
		NetworkState found = this.network;
		NodeName self = this.name.acquire(found);
		GossipSession opening = null;
		try {
			opening = new GossipSession(this.settings, this.channel, this.peers, self, this.reporting, this.local,
					this.networkMonitor::wakeUp);
			opening.localAddresses(found.addresses());
			MessageTrust trust = opening.messageTrust();
			opening.links().attach((links) -> this.messenger.attach(links, trust));
			opening.links().attach(this.reporting.connectTimes()::attach);
			this.session = opening;
			this.hadSession = true;
			this.channel.activate();
			opening.open(found.interfaces());
			this.lastName = self;
		}
		catch (RuntimeException | Error ex) {
			this.session = opening;
			Teardown.after(ex, this::closeSession);
			throw ex;
		}
	}

	private void closeSession() {
		GossipSession closing = this.session;
		this.session = null;
		Teardown.run(this.messenger::detach, () -> {
			if (closing != null) {
				closing.close();
			}
		}, this.name::release, () -> this.local.watchers().forEach(Runnable::run));
	}

	/**
	 * Log network problems as soon as the rate limit allows. The text lists the machine's
	 * interfaces, and container interfaces that come and go must not cause a stream of
	 * repeated warnings.
	 */
	private void logProblems() {
		List<String> found = this.network.problems();
		if (found.isEmpty()) {
			this.loggedProblems = found;
		}
		else if (!found.equals(this.loggedProblems)) {
			String line = "Cluster '" + this.settings.cluster() + "': " + String.join(" ", found);
			if (this.reporting.warnings().warn(RateLimitedLog.Kind.NETWORK, () -> line)) {
				this.loggedProblems = found;
			}
		}
	}

	private void logPeerProblems(long now) {
		String notice = this.peers.takeNotice();
		if (notice != null) {
			this.reporting.logger().info("Cluster '%s': %s.".formatted(this.settings.cluster(), notice));
		}
		this.peers.takeOverdue(this.settings.interval(), now)
			.stream()
			.collect(Collectors.groupingBy((peer) -> String.valueOf(peer.lastError()),
					Collectors.mapping(GossipPeer::name, Collectors.joining("', '"))))
			.forEach((error, names) -> this.reporting.logger()
				.warn("Cluster '%s': announcing to the peer '%s' fails: %s.".formatted(this.settings.cluster(), names,
						error)));
	}

	private void logStart() {
		if (this.settings.standalone()) {
			this.reporting.logger()
				.info("Cluster '%s': %s is standalone. It joins no cluster, and runs every job itself unless macula.gossip.leader.candidate is false."
					.formatted(this.settings.cluster(), this.name.get()));
			return;
		}
		// No host can join a network in memory
		if (this.settings.transport().requiresChallenge()) {
			warnIfOpen();
		}
		List<String> peers = this.settings.callbacks().peerSources().stream().map(RunningService::describe).toList();
		this.reporting.logger()
			.info("Cluster '%s': joined as %s on %s. UDP %s%s every %d ms%s. %s".formatted(this.settings.cluster(),
					this.name.get(), describeInterfaces(), describeGroup(),
					peers.isEmpty() ? "" : " and " + String.join(", ", peers), this.settings.interval().toMillis(),
					describeLinkPort(), describeAdmission()));
	}

	private String describeGroup() {
		InetSocketAddress group = this.settings.group();
		String host = group.getAddress().getHostAddress();
		return ((group.getAddress() instanceof Inet4Address) ? host : "[" + host + "]") + ":" + group.getPort();
	}

	private String describeLinkPort() {
		GossipSession current = this.session;
		int port = (current != null) ? current.links().port() : 0;
		return (port != 0) ? ", TCP " + port : "";
	}

	private void warnIfOpen() {
		CookieChoice cookies = this.settings.cookies();
		if (cookies != null && cookies.open()) {
			this.reporting.logger()
				.warn("Cluster '" + this.settings.cluster() + "' is open: any host on this network can join. "
						+ "Set the same macula.gossip.secret on every node to close it");
		}
		if (cookies != null && cookies.acceptsWellKnownCookie()) {
			this.reporting.logger()
				.warn("Cluster '" + this.settings.cluster()
						+ "' accepts the public cookie 'macula', so any host that reaches a node's port can join. "
						+ "Remove it from macula.gossip.distribution.accepted-cookies once every node has the new key. "
						+ "If it is this node's own cookie, set another macula.gossip.distribution.cookie");
		}
	}

	private String describeAdmission() {
		CookieChoice cookies = this.settings.cookies();
		List<String> needed = new ArrayList<>();
		if (this.settings.authenticated()) {
			needed.add("the same secret");
		}
		if (cookies != null && cookies.isExplicit()) {
			needed.add("the cookie from " + cookies.source());
		}
		if (this.settings.environment() != null) {
			needed.add("the environment '%s' or none".formatted(this.settings.environment()));
		}
		return needed.isEmpty() ? "Any node can join." : "Other nodes need %s.".formatted(String.join(" and ", needed));
	}

	private static String describe(GossipPeerSource source) {
		return (source instanceof FixedPeers fixed) ? String.join(", ", fixed.peers())
				: "the peers from " + SourcedPeers.nameOf(source);
	}

	private String describeInterfaces() {
		List<String> described = this.network.interfaces()
			.stream()
			.map((used) -> "'" + used.name() + "' with " + used.address().getHostAddress() + " (" + used.reason() + ")")
			.toList();
		return described.isEmpty() ? "no interface" : String.join(", ", described);
	}

}
