package io.macula.gossip.leader;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.GossipNode;
import io.macula.gossip.Internal;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.broadcast.Audience;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.support.TaskUtils;

/**
 * Runs the {@link Election} over the cluster's trusted nodes, and publishes its outcome.
 * Thread-safe.
 */
@Internal
public final class GossipLeadership
		implements Leadership, SmartLifecycle, ApplicationListener<GossipEvent>, DisposableBean {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private static final String PROCESS = "macula_gossip_leader";

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration STEP = Duration.ofMillis(100);

	/**
	 * Below the 30 s that Spring Boot allows for a shutdown phase.
	 */
	private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(20);

	private final GossipClusterService cluster;

	private final ElectionSettings settings;

	private final Audience instances;

	private final ApplicationEventPublisher publisher;

	private final OwnedThreads timerThread = new OwnedThreads();

	private final ScheduledExecutorService timer = Executors
		.newSingleThreadScheduledExecutor(this.timerThread.daemons("gossip-leader-"));

	private final OwnedThreads eventThread = new OwnedThreads();

	/**
	 * Runs listeners, which would otherwise look like a pause to the election.
	 */
	private final ExecutorService events = Executors
		.newSingleThreadExecutor(this.eventThread.daemons("gossip-leader-events-"));

	private @Nullable ScheduledFuture<?> steps;

	private @Nullable Election election;

	/**
	 * The election whose leadership has been published as granted.
	 */
	private @Nullable Election granted;

	private volatile @Nullable Boolean override;

	/**
	 * Read without the lock, which is held while the application's metadata is computed.
	 */
	private volatile Outcome outcome = new Outcome(null, false, 0);

	private final RivalLeaders rivals = new RivalLeaders();

	private int runningJobs;

	public GossipLeadership(GossipClusterService cluster, ElectionSettings settings, @Nullable String application,
			ApplicationEventPublisher publisher) {
		this.cluster = cluster;
		this.settings = settings;
		this.instances = Audience.of(application);
		this.publisher = publisher;
	}

	@Override
	public boolean isLeader() {
		Boolean override = this.override;
		Outcome outcome = this.outcome;
		return (override != null) ? override : outcome.self() && isFresh(outcome);
	}

	@Override
	public Optional<NodeName> getLeader() {
		Boolean override = this.override;
		if (override != null) {
			return Optional.ofNullable(override ? this.cluster.getNodeName() : null);
		}
		Outcome outcome = this.outcome;
		return Optional.ofNullable(isFresh(outcome) ? outcome.leader() : null);
	}

	private boolean isFresh(Outcome outcome) {
		return System.nanoTime() - outcome.at() <= this.settings.maxPause().toNanos();
	}

	@Override
	public void yield() {
		boolean overridden;
		synchronized (this) {
			overridden = this.override != null;
			if (this.election != null && isLeader()) {
				this.election.dropTicket();
			}
		}
		if (overridden) {
			override(false);
		}
		step();
	}

	/**
	 * Replace the election with a test's decision, and publish a change on this thread.
	 * @param leader whether this instance is the leader
	 */
	public void override(boolean leader) {
		boolean changed;
		synchronized (this) {
			changed = leader != Boolean.TRUE.equals(this.override);
			this.override = leader;
		}
		if (changed) {
			this.publisher.publishEvent(leader ? new LeadershipGrantedEvent(this) : new LeadershipRevokedEvent(this));
		}
	}

	/**
	 * Begin a job, which delays the successor until {@link #endJob()}.
	 * @return {@code false} if this instance is not the leader
	 */
	synchronized boolean beginJob() {
		boolean leader = isLeader();
		this.runningJobs += leader ? 1 : 0;
		return leader;
	}

	synchronized void endJob() {
		this.runningJobs--;
		notifyAll();
	}

	@Override
	public synchronized void start() {
		@Nullable GossipMessenger messenger = this.cluster.getMessenger();
		// A mock has none
		if (this.steps == null && messenger != null) {
			messenger.register(PROCESS, this::respond);
			long period = Math.min(STEP.toNanos(), this.settings.maxPause().toNanos() / 10);
			this.steps = this.timer.scheduleWithFixedDelay(
					TaskUtils.decorateTaskWithErrorHandler(this::step, null, true), 0, period, TimeUnit.NANOSECONDS);
		}
	}

	@Override
	public void stop() {
		synchronized (this) {
			if (this.steps == null) {
				return;
			}
			this.steps.cancel(false);
			this.steps = null;
		}
		step();
		if (this.eventThread.includesCurrent()) {
			// A listener is closing the context, and the successor starts when the node
			// leaves
			return;
		}
		try {
			// Behind the revoked event and the wait for jobs
			this.events.submit(() -> this.cluster.getMessenger().unregister(PROCESS))
				.get(RELEASE_TIMEOUT.toSeconds() + 1, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			logger.warn("Stopping although a listener of a leadership event has not returned", ex);
		}
	}

	@Override
	public synchronized boolean isRunning() {
		return this.steps != null;
	}

	/**
	 * Stop before the node leaves, and before what the revoked listeners publish is
	 * flushed.
	 */
	@Override
	public int getPhase() {
		return this.cluster.getPhase() + 2;
	}

	@Override
	public void destroy() {
		this.timerThread.shutDown(this.timer);
		this.eventThread.shutDown(this.events);
	}

	@Override
	public void onApplicationEvent(GossipEvent event) {
		if (event instanceof NodeDownEvent || event instanceof NodeUpEvent) {
			step();
		}
	}

	private void step() {
		List<Runnable> calls = new ArrayList<>();
		synchronized (this) {
			Election election = decide();
			if (election != null) {
				election.takeCalls().forEach((call) -> calls.add(() -> call(election, call)));
			}
		}
		calls.forEach(Runnable::run);
	}

	private synchronized @Nullable Election decide() {
		NodeName self = this.cluster.getNodeName();
		long now = System.nanoTime();
		if (this.override != null || self == null || !this.cluster.isRunning()) {
			this.election = null;
		}
		else if (this.election == null || !this.election.self().equals(self)) {
			this.election = new Election(self, this.settings, now);
		}
		Election election = this.election;
		if (election != null) {
			boolean connecting = !election.claim().hasTicket() && this.cluster.isConnecting();
			election.step(links(election.self()), isRunning() && this.cluster.isReady(), connecting, now);
			this.rivals.check(election, now);
		}
		this.outcome = new Outcome((election != null) ? election.leader(now) : null,
				election != null && election.isLeader(now), now);
		publishChange(this.outcome.self() ? election : null);
		return election;
	}

	private Map<NodeName, Instant> links(NodeName self) {
		Map<NodeName, Instant> links = new HashMap<>();
		for (GossipNode node : this.cluster.getTrustedNodes()) {
			if (!node.name().equals(self) && this.instances.includes(node.application())) {
				links.put(node.name(), Objects.requireNonNullElse(node.connectedAt(), Instant.EPOCH));
			}
		}
		return links;
	}

	private void publishChange(@Nullable Election leading) {
		Election before = this.granted;
		if (leading == before) {
			return;
		}
		this.granted = leading;
		if (before != null) {
			this.events.execute(() -> release(before));
		}
		if (leading != null) {
			this.events.execute(() -> publish("This instance is now the leader", new LeadershipGrantedEvent(this)));
		}
	}

	private void release(Election election) {
		publish("This instance is no longer the leader", new LeadershipRevokedEvent(this));
		synchronized (this) {
			awaitJobs();
			election.released();
		}
		step();
	}

	private synchronized void awaitJobs() {
		long deadline = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
		try {
			while (this.runningJobs > 0 && deadline - System.nanoTime() > 0) {
				TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (this.runningJobs > 0) {
			logger.warn("Handing over leadership although a @LeaderOnly method is still running");
		}
	}

	private void publish(String message, ApplicationEvent event) {
		logger.info(message);
		try {
			this.publisher.publishEvent(event);
		}
		catch (RuntimeException | Error ex) {
			logger.error("A listener of " + event.getClass().getSimpleName() + " failed", ex);
		}
	}

	private void call(Election election, Election.Call call) {
		this.cluster.getMessenger()
			.call(call.node(), PROCESS, call.claim().toTerm(), Term.class, CALL_TIMEOUT)
			.whenComplete((response, failure) -> {
				Claim claim = Claim.read(response);
				boolean absent = failure instanceof CallException ex
						&& ex.getReason() == CallException.Reason.NO_PROCESS;
				synchronized (this) {
					if (claim != null) {
						election.confirmed(call, claim);
					}
					else {
						election.failed(call, absent);
					}
				}
				// Other failures are retried by the timer
				if (claim != null || absent) {
					step();
				}
			});
	}

	private Term respond(GossipMessage message) {
		Claim claim = Claim.read(message.body(Term.class));
		Term response = AtomTerm.UNDEFINED;
		synchronized (this) {
			Election election = decide();
			if (election != null && claim != null && election.received(message.node(), claim)) {
				response = election.claim().toTerm();
			}
		}
		step();
		return response;
	}

	private record Outcome(@Nullable NodeName leader, boolean self, long at) {
	}

}
