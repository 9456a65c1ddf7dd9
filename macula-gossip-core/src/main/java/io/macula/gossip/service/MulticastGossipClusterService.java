package io.macula.gossip.service;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.EventStatistics;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.GossipStatus.Lifecycle;
import io.macula.gossip.LinkStatistics;
import io.macula.gossip.MessageStatistics;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.diagnostics.AnnouncementCounters;
import io.macula.gossip.service.diagnostics.ConnectTimes;
import io.macula.gossip.service.diagnostics.Explanation;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.dispatch.EventDispatchers;
import io.macula.gossip.service.dispatch.Messenger;
import io.macula.gossip.service.dispatch.RegisteredHandler;
import io.macula.gossip.service.runtime.GossipSession;
import io.macula.gossip.service.runtime.LocalNodeName;
import io.macula.gossip.service.runtime.RunningService;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.util.ClassUtils;

/**
 * The {@link GossipClusterService} implementation, based on UDP multicast. Thread-safe.
 */
final class MulticastGossipClusterService implements GossipClusterService, DisposableBean {

	/**
	 * Between Spring Boot's graceful web shutdown ({@code MAX_VALUE - 1024}) and its
	 * management and web servers ({@code - 1536} and {@code - 2048}). The node joins once
	 * the ports are known. {@link ServiceHooks#leaveLate} lets it leave in a later phase.
	 */
	private static final int PHASE = Integer.MAX_VALUE - 1280;

	private static final Duration HANDLING_TIMEOUT = Duration.ofSeconds(4);

	private static final Duration HANDLING_WITHOUT_LINKS_TIMEOUT = Duration.ofSeconds(1);

	private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(5);

	private final GossipSettings settings;

	private final AnnouncementCounters counters = new AnnouncementCounters();

	private final ConnectTimes connectTimes = new ConnectTimes();

	private final Log logger = LogFactory.getLog(GossipClusterService.class);

	private final RateLimitedLog warnings;

	private final EventDispatchers dispatchers;

	private final Object lifecycle = new Object();

	private final @Nullable ClassLoader applicationLoader = Thread.currentThread().getContextClassLoader();

	private volatile @Nullable RunningService running;

	private volatile boolean startedOnce;

	private volatile boolean leavesLate;

	private final Messenger messenger;

	private final LocalNodeName name;

	/**
	 * The source of events: the instance that was started. That is a copy of this one if
	 * a test wraps the service in a spy.
	 */
	private final AtomicReference<MulticastGossipClusterService> source = new AtomicReference<>(this);

	private final Reporting reporting;

	private final LocalState local;

	private final TrustRequirements requirements;

	MulticastGossipClusterService(GossipSettings settings) {
		this.settings = settings;
		this.warnings = new RateLimitedLog(this.logger, System::nanoTime);
		this.dispatchers = new EventDispatchers(settings, this.logger, this.warnings);
		this.local = new LocalState(settings);
		this.requirements = new TrustRequirements(settings);
		this.messenger = new Messenger(settings.cluster(), settings.collaborators().codec(),
				settings.callbacks().observer(),
				settings.membership().limits().suspectAfter().plus(settings.membership().limits().probeTimeout()),
				new MulticastServiceInternals(this.dispatchers, settings, this.local, () -> this.source.get().session(),
						() -> this.source.get().isOpening(), this.requirements));
		this.name = new LocalNodeName(settings);
		this.reporting = new Reporting(this.counters, this.connectTimes, this.logger, this.warnings,
				(event) -> this.dispatchers.dispatch(event.apply(this.source.get())), this.dispatchers::check);
		if (settings.autoStartup()) {
			checkEncryption();
		}
	}

	/**
	 * The check runs beside the application's start-up, so that the first link need not
	 * wait.
	 */
	private void checkEncryption() {
		if (this.settings.collaborators().encryption().needsCheck()) {
			this.settings.threads()
				.add(OwnedThreads.platformDaemon("gossip-" + this.settings.cluster() + "-keys",
						this.settings.collaborators().encryption()::prepare))
				.start();
		}
	}

	@Override
	public String getCluster() {
		return this.settings.cluster();
	}

	@Override
	public @Nullable String getEnvironment() {
		return this.settings.environment();
	}

	@Override
	public boolean isStandalone() {
		return this.settings.standalone();
	}

	@Override
	public @Nullable NodeName getNodeName() {
		return this.name.get();
	}

	@Override
	public void start() {
		// Not under the lock, because it may create beans that use this service
		this.settings.callbacks().beforeStart().run();
		// Any thread may start the node, whose own threads take their class loader from
		// it
		Thread caller = Thread.currentThread();
		ClassLoader original = caller.getContextClassLoader();
		ClassUtils.overrideThreadContextClassLoader(this.applicationLoader);
		try {
			open();
		}
		finally {
			caller.setContextClassLoader(original);
		}
	}

	private void open() {
		synchronized (this.lifecycle) {
			if (this.running != null) {
				return;
			}
			this.requirements.starting();
			this.source.set(this);
			checkEncryption();
			this.messenger.startHandlers();
			RunningService starting = new RunningService(this.settings, this.name, this.reporting, this.messenger,
					this.local);
			// The service must report that it is running before its first event
			this.running = starting;
			try {
				this.dispatchers.keepThreads();
				starting.open();
				this.startedOnce = true;
			}
			catch (RuntimeException | Error ex) {
				this.running = null;
				Teardown.after(ex, starting::close, this.dispatchers::releaseThreads);
				throw ex;
			}
		}
	}

	@Override
	public void stop() {
		List<RegisteredHandler> handlers;
		boolean ended;
		synchronized (this.lifecycle) {
			RunningService stopping = this.running;
			if (stopping == null) {
				return;
			}
			// Let running handlers reply while the links are still open. A stopped
			// handler
			// tells its callers of the stop, which a crashed node does not.
			boolean crashed = this.local.hasCrashed();
			handlers = crashed ? List.of() : this.messenger.stopHandlers();
			ended = RegisteredHandler.awaitIdle(handlers, HANDLING_TIMEOUT);
			this.running = null;
			Teardown.run(stopping::close, this.messenger::stopHandlers, this.dispatchers::releaseThreads);
			this.logger.info("Cluster '%s': this node has %s".formatted(getCluster(),
					this.local.hasCrashed() ? "crashed for a test" : "left"));
		}
		// Handlers that wait for another node are unblocked once the links have closed
		if (!ended && !RegisteredHandler.awaitIdle(handlers, HANDLING_WITHOUT_LINKS_TIMEOUT)) {
			this.logger.debug("Some messages have not been handled yet");
		}
		if (!this.dispatchers.awaitDelivery(DELIVERY_TIMEOUT)) {
			this.logger.debug("Some events have not been delivered yet");
		}
	}

	@Override
	public void stop(Runnable callback) {
		if (!this.leavesLate) {
			stop();
		}
		callback.run();
	}

	void leaveLate() {
		this.leavesLate = true;
	}

	/**
	 * Stop as a killed process would: without a leave message, and without waiting for
	 * handlers.
	 */
	void crash() {
		this.local.crash();
		stop();
	}

	@Override
	public void destroy() {
		stop();
		this.settings.threads().awaitEnd();
	}

	@Override
	public boolean isAutoStartup() {
		return this.settings.autoStartup();
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	@Override
	public boolean isRunning() {
		return this.running != null;
	}

	@Override
	public void broadcastNow() {
		if (!isRunning()) {
			throw new IllegalStateException(
					"Cluster '%s' is not running: start() the service first".formatted(getCluster()));
		}
		GossipSession current = session();
		if (current != null) {
			current.announceOnThisThread();
		}
	}

	@Override
	public Set<NodeName> getDiscovered() {
		return getNodes().stream().map(GossipNode::name).collect(Collectors.toCollection(LinkedHashSet::new));
	}

	@Override
	public Set<NodeName> getConnected() {
		return getNodes().stream()
			.filter(GossipNode::isConnected)
			.map(GossipNode::name)
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	@Override
	public List<GossipNode> getNodes() {
		GossipSession current = session();
		return (current != null) ? current.queries().nodes() : List.of();
	}

	@Override
	public Optional<GossipNode> getNode(NodeName name) {
		GossipSession current = session();
		return (current != null) ? current.queries().node(name) : Optional.empty();
	}

	@Override
	public boolean isConnecting() {
		GossipSession current = session();
		return current != null && current.queries().isConnecting();
	}

	@Override
	public boolean isEncrypted(NodeName name) {
		GossipSession current = session();
		return current != null && current.links().isEncrypted(name);
	}

	@Override
	public boolean isJoining() {
		if (isOpening()) {
			return true;
		}
		GossipSession current = session();
		return current != null && current.queries().isJoining();
	}

	@Override
	public void updateMetadata(Map<String, String> metadata) {
		this.local.replaceMetadata(metadata);
		refreshMetadata();
	}

	@Override
	public Map<String, String> getMetadata() {
		return this.local.metadata();
	}

	@Override
	public void putMetadata(String key, String value) {
		this.local.setMetadata(key, Objects.requireNonNull(value, "'value' must not be null"));
		refreshMetadata();
	}

	@Override
	public void removeMetadata(String key) {
		this.local.setMetadata(key, null);
		refreshMetadata();
	}

	@Override
	public void refreshMetadata() {
		GossipSession current = session();
		if (current != null) {
			current.publishMetadata();
		}
	}

	@Override
	public boolean isReady() {
		return isRunning() && this.local.readiness().ready();
	}

	@Override
	public void setReady(boolean ready) {
		GossipSession current = this.local.setReady(ready) ? session() : null;
		if (current != null) {
			current.publishReadiness();
		}
	}

	@Override
	public boolean drain(Duration timeout) {
		setReady(false);
		GossipSession current = session();
		try {
			List<NodeName> missing = (current != null) ? current.links().awaitAcknowledgements(timeout) : List.of();
			if (!missing.isEmpty()) {
				this.logger.warn(
						"Cluster '%s': %s did not acknowledge within %d ms that this node is not ready, and may still send it requests."
							.formatted(getCluster(), missing, timeout.toMillis()));
			}
			return missing.isEmpty();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	@Override
	public List<GossipNode> getTrustedNodes() {
		GossipSession current = session();
		return (current != null) ? current.queries().trustedNodes() : List.of();
	}

	@Override
	public GossipMessenger getMessenger() {
		return this.messenger;
	}

	@Override
	public GossipStatus getStatus() {
		RunningService running = this.running;
		GossipSession current = (running != null) ? running.session() : null;
		return new GossipStatus(lifecycle(running), this.settings.group(), this.settings.protocol(),
				this.settings.membership().mode(), this.settings.authenticated(), this.settings.open(),
				(current != null) ? current.queries().interfaces() : List.of(),
				(running != null) ? running.peers() : List.of(),
				(current != null) ? current.queries().refusals() : List.of(),
				(running != null) ? running.problems() : List.of());
	}

	@Override
	public List<String> explain(NodeName name) {
		GossipSession current = session();
		NodeName self = getNodeName();
		return (current != null && self != null) ? current.queries().explain(name, self, getStatus())
				: Explanation.of(name, self, null, getStatus(), (refusal) -> false, false, List.of());
	}

	@Override
	public List<GossipPeer> getLearnedPeers() {
		RunningService running = this.running;
		return (running != null) ? running.learnedPeers() : List.of();
	}

	@Override
	public long getAnnouncementCount(AnnouncementResult result) {
		return this.counters.get(result);
	}

	@Override
	public LinkStatistics getLinkStatistics() {
		return this.connectTimes.statistics();
	}

	@Override
	public EventStatistics getEventStatistics() {
		return this.dispatchers.statistics();
	}

	@Override
	public MessageStatistics getMessageStatistics() {
		return this.messenger.statistics();
	}

	GossipSettings settings() {
		return this.settings;
	}

	private Lifecycle lifecycle(@Nullable RunningService running) {
		if (running != null) {
			return Lifecycle.RUNNING;
		}
		return this.startedOnce ? Lifecycle.STOPPED : Lifecycle.NOT_STARTED;
	}

	private boolean isOpening() {
		RunningService running = this.running;
		return running != null && running.isOpening();
	}

	private @Nullable GossipSession session() {
		RunningService running = this.running;
		return (running != null) ? running.session() : null;
	}

}
