package io.macula.gossip.leader;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipClusterService;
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
import io.macula.gossip.support.ListenerWatch;
import io.macula.gossip.support.Mocks;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.WarningSource;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.support.TaskUtils;

/**
 * Runs the {@link Election} over the cluster's trusted nodes, and publishes its outcome.
 * Thread-safe.
 */
@Internal
public final class GossipLeadership
		implements Leadership, WarningSource, ApplicationContextAware, SmartLifecycle, DisposableBean {

	private static final String PROCESS = "macula_gossip_leader";

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration STEP = Duration.ofMillis(100);

	private final GossipClusterService cluster;

	private final ElectionSettings settings;

	private final Audience instances;

	private final ApplicationEventPublisher publisher;

	private final OwnedThreads timerThread = new OwnedThreads();

	private final ScheduledExecutorService timer = Executors
		.newSingleThreadScheduledExecutor(this.timerThread.daemons("gossip-leader-"));

	private final LeadershipEvents events;

	private final LeaderObserver observer = new LeaderObserver((node) -> call(node, LeaderObserver.QUERY));

	private final ElectionWarnings warnings = new ElectionWarnings();

	private final JobState jobs;

	private final JobWarnings jobWarnings;

	private volatile boolean started;

	private boolean running;

	private @Nullable Election election;

	/**
	 * The election whose leadership has been published as granted.
	 */
	private @Nullable Election granted;

	private @Nullable Handover handover;

	private volatile @Nullable Boolean override;

	private volatile Runnable whileLeading = () -> {
	};

	/**
	 * Read without the lock, which is held while the application's metadata is computed.
	 */
	private volatile Outcome outcome = new Outcome(null, false, 0);

	public GossipLeadership(GossipClusterService cluster, ElectionSettings settings, @Nullable String application,
			String version, ApplicationEventPublisher publisher) {
		this.jobs = new JobState(version);
		this.jobWarnings = new JobWarnings(this.jobs);
		this.cluster = cluster;
		this.settings = settings;
		this.instances = Audience.of(application);
		this.publisher = publisher;
		ListenerWatch watch = ServiceInternals.of(cluster).watchListeners("leadership events");
		this.events = new LeadershipEvents((event) -> watch.run(() -> publisher.publishEvent(event)));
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

	JobGate jobGate(Runnable whileLeading) {
		this.whileLeading = whileLeading;
		return new Gate();
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return (cluster == this.cluster)
				? Stream.concat(this.warnings.current().stream(), this.jobWarnings.current().stream()).toList()
				: List.of();
	}

	/**
	 * Return how many cron runs this instance has reported as missed.
	 */
	public long missedRuns() {
		return this.jobWarnings.missedRuns();
	}

	@Override
	public synchronized void start() {
		Mocks.messengerOf(this.cluster).ifPresent(this::start);
	}

	private synchronized void start(GossipMessenger messenger) {
		this.running = true;
		if (!this.started) {
			this.started = true;
			if (this.settings.candidate()) {
				messenger.register(PROCESS, this::respond);
			}
			long period = Math.min(STEP.toNanos(), this.settings.maxPause().toNanos() / 10);
			this.timer.scheduleWithFixedDelay(TaskUtils.decorateTaskWithErrorHandler(this::step, null, true), 0, period,
					TimeUnit.NANOSECONDS);
		}
	}

	/**
	 * Step down. The election continues until the node leaves, so that the successor
	 * knows which jobs are still running.
	 */
	@Override
	public void stop() {
		synchronized (this) {
			this.running = false;
		}
		step();
		synchronized (this) {
			if (this.election != null) {
				this.jobWarnings.stopping();
			}
		}
		// If a listener is closing the context, the successor starts when the node leaves
		if (!this.events.isListenerThread()) {
			awaitHandover();
			step();
		}
	}

	private synchronized void awaitHandover() {
		long deadline = System.nanoTime() + Handover.TIMEOUT.plusSeconds(1).toNanos();
		try {
			while (this.handover != null && deadline - System.nanoTime() > 0) {
				TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public synchronized boolean isRunning() {
		return this.running;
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
		this.events.close();
		synchronized (this) {
			if (this.started) {
				this.cluster.getMessenger().unregister(PROCESS);
			}
		}
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		ServiceInternals.of(this.cluster).observe(context, this::membershipChanged);
	}

	private void membershipChanged(ApplicationEvent event) {
		if (this.started && (event instanceof NodeDownEvent || event instanceof NodeUpEvent)) {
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
		if (this.outcome.self()) {
			this.whileLeading.run();
		}
	}

	private synchronized @Nullable Election decide() {
		NodeName self = this.cluster.getNodeName();
		long now = System.nanoTime();
		if (this.override != null || self == null || !this.cluster.isRunning()) {
			this.election = null;
		}
		else if (!this.settings.candidate()) {
			this.observer.poll(links(self).keySet(), now);
			this.outcome = new Outcome(this.observer.leader(), false, now);
			return null;
		}
		else if (this.election == null || !this.election.self().equals(self)) {
			this.election = new Election(self, Objects.toString(this.cluster.getEnvironment(), ""), this.settings,
					this.jobs, now);
		}
		Election election = this.election;
		if (election != null) {
			boolean connecting = !election.claim().hasTicket() && this.cluster.isConnecting();
			election.step(links(election.self()), this.running && this.cluster.isReady(), connecting,
					this.cluster.isJoining(), now);
		}
		if (election != null && this.running) {
			this.warnings.check(election, now);
			this.jobWarnings.check(election, now);
		}
		else {
			this.warnings.clear();
		}
		this.outcome = new Outcome((election != null) ? election.leader(now) : null,
				election != null && election.isLeader(now), now);
		publishChange(this.outcome.self() ? election : null, now);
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

	private void publishChange(@Nullable Election leading, long now) {
		Election before = this.granted;
		this.granted = leading;
		if (before != null && before != leading) {
			CompletableFuture<?> revoked = this.events.publish("This instance is no longer the leader",
					new LeadershipRevokedEvent(this));
			this.handover = new Handover(before, now, revoked);
			revoked.thenRunAsync(this::step, this.timer);
		}
		if (leading != null && leading != before) {
			this.jobWarnings.granted(leading, System.currentTimeMillis());
			this.events.publish("This instance is now the leader", new LeadershipGrantedEvent(this));
		}
		if (this.handover != null && this.handover.tryEnd(this.events, this.jobs, now)) {
			this.handover = null;
			notifyAll();
		}
	}

	private CompletableFuture<@Nullable Term> call(NodeName node, Term request) {
		return this.cluster.getMessenger().call(node, PROCESS, request, Term.class, CALL_TIMEOUT);
	}

	private void call(Election election, Election.Call call) {
		call(call.node(), call.claim().toTerm()).whenComplete((response, failure) -> {
			Claim claim = Claim.read(response);
			boolean absent = failure instanceof CallException ex && ex.getReason() == CallException.Reason.NO_PROCESS;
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
		Term request = message.body(Term.class);
		if (LeaderObserver.QUERY.equals(request)) {
			return Term.of(isLeader());
		}
		Claim claim = Claim.read(request);
		Term response = AtomTerm.UNDEFINED;
		synchronized (this) {
			Election election = decide();
			if (election != null && claim != null && election.received(message.node(), claim)) {
				response = election.claimFor(message.node()).toTerm();
			}
		}
		step();
		return response;
	}

	/**
	 * Reports each change of the job state to the other candidates at once.
	 */
	private final class Gate implements JobGate {

		private final GossipLeadership leadership = GossipLeadership.this;

		@Override
		public boolean mayBegin(String job) {
			synchronized (this.leadership) {
				Election election = this.leadership.election;
				return isLeader() && (election == null || election.runnerOf(job) == null);
			}
		}

		@Override
		public boolean begin(String job) {
			boolean news;
			synchronized (this.leadership) {
				Election election = this.leadership.election;
				if (!mayBegin(job)) {
					if (!this.leadership.cluster.isAutoStartup() && !this.leadership.cluster.isRunning()) {
						this.leadership.jobWarnings.notStarted(job);
					}
					this.leadership.jobWarnings.skipped(job, election, System.nanoTime(), System.currentTimeMillis());
					return false;
				}
				this.leadership.jobs.begin(job);
				this.leadership.jobWarnings.started(job);
				news = election != null && election.jobStarted(job);
				if (this.leadership.jobs.cronRuns().running(job, System.currentTimeMillis()) && election != null) {
					// After a crash, the successor knows the last run
					election.renew();
					news = true;
				}
			}
			if (news) {
				step();
			}
			return true;
		}

		@Override
		public void end(String job) {
			boolean news;
			synchronized (this.leadership) {
				this.leadership.jobs.end(job);
				this.leadership.jobs.cronRuns().running(job, System.currentTimeMillis());
				news = this.leadership.election != null && this.leadership.election.jobEnded();
			}
			if (news) {
				step();
			}
		}

		@Override
		public void declare(DeclaredJob job) {
			synchronized (this.leadership) {
				if (this.leadership.jobs.declare(job, System.currentTimeMillis()) && this.leadership.election != null) {
					this.leadership.election.renew();
				}
			}
		}

		@Override
		public boolean wasStartedElsewhere(String job) {
			synchronized (this.leadership) {
				return this.leadership.jobs.wasStartedElsewhere(job);
			}
		}

	}

	private record Outcome(@Nullable NodeName leader, boolean self, long at) {
	}

}
