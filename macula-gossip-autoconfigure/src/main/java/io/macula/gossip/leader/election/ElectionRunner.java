package io.macula.gossip.leader.election;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.broadcast.Audience;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.leader.job.JobCalls;
import io.macula.gossip.leader.job.JobGate;
import io.macula.gossip.support.ListenerWatch;
import io.macula.gossip.support.Mocks;
import io.macula.gossip.support.ServiceInternals;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Runs the {@link Election} over the cluster's trusted nodes, and publishes its outcome.
 * Thread-safe.
 */
final class ElectionRunner implements LeadershipRunner {

	private static final String PROCESS = "macula_gossip_leader";

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration STEP = Duration.ofMillis(100);

	private final GossipClusterService cluster;

	private final ElectionSettings settings;

	private final Audience instances;

	private final ApplicationEventPublisher publisher;

	private final OwnedThreads timerThread = new OwnedThreads();

	private final ScheduledExecutorService timer = this.timerThread.timer("gossip-leader-");

	private final LeadershipEvents events;

	private final LeaderObserver observer = new LeaderObserver((node) -> call(node, LeaderObserver.QUERY));

	/** Guarded by this object. */
	private final Candidate candidate;

	private final Map<String, Thread> jobThreads = new HashMap<>();

	private final AtomicBoolean stepRequested = new AtomicBoolean();

	/** What the last decision was based on. Guarded by this object. */
	private @Nullable Inputs inputs;

	private Map<NodeName, Instant> links = Map.of();

	private volatile boolean started;

	private boolean running;

	private volatile @Nullable Boolean override;

	private volatile Runnable whileLeading = () -> {
	};

	/**
	 * Read without the lock, which is held while the application's metadata is computed.
	 */
	private volatile Outcome outcome = new Outcome(null, false, 0);

	ElectionRunner(Leadership source, GossipClusterService cluster, ElectionSettings settings,
			@Nullable String application, ApplicationEventPublisher publisher) {
		this.cluster = cluster;
		this.settings = settings;
		this.instances = Audience.of(application);
		this.publisher = publisher;
		ListenerWatch watch = ServiceInternals.of(cluster).watchListeners("leadership events");
		this.events = new LeadershipEvents(source, (event) -> watch.run(() -> publish(event)), this::step);
		this.candidate = new Candidate(settings, this.events, LogFactory.getLog(Leadership.class),
				System::currentTimeMillis);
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
	public void stepDown(Leadership source) {
		synchronized (this) {
			Election election = this.candidate.election();
			if (election != null && isLeader()) {
				election.dropTicket();
			}
		}
		if (this.override != null) {
			override(source, false);
		}
		step();
	}

	/**
	 * Replace the election with a test's decision, and publish a change on this thread.
	 * @param leader whether this instance is the leader
	 */
	@Override
	public void override(Leadership source, boolean leader) {
		boolean changed;
		synchronized (this) {
			changed = leader != Boolean.TRUE.equals(this.override);
			this.override = leader;
		}
		if (changed) {
			this.publisher
				.publishEvent(leader ? new LeadershipGrantedEvent(source) : new LeadershipRevokedEvent(source));
		}
	}

	private void publish(Object event) {
		// Waits for the step that queued the event, so that listeners see its outcome
		decide();
		this.publisher.publishEvent(event);
	}

	@Override
	public JobGate jobGate(Leadership leadership, Runnable whileLeading) {
		this.whileLeading = whileLeading;
		return new ElectionJobGate(this, this.candidate, leadership);
	}

	/**
	 * Wait until a leader that was paused knows whether it still leads. The calls that
	 * became due meanwhile would otherwise run before it notices a closed link.
	 */
	synchronized void awaitPauseCheck() {
		long deadline = System.nanoTime() + PauseCheck.TIMEOUT.toNanos();
		try {
			while (this.override == null && this.candidate.isLeadInDoubt(System.nanoTime())
					&& deadline - System.nanoTime() > 0) {
				TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Note the thread of a job, which may start the shutdown.
	 */
	synchronized void jobBegun(String job) {
		this.jobThreads.put(job, Thread.currentThread());
	}

	/**
	 * Return whether the node neither runs nor will start by itself, as in a test.
	 */
	boolean isNodeOff() {
		return !this.cluster.isAutoStartup() && !this.cluster.isRunning();
	}

	/**
	 * Return whether this instance is a candidate that knows of no leader, and is not
	 * stopping.
	 */
	synchronized boolean isElecting() {
		return mayComeToLead() && getLeader().isEmpty();
	}

	synchronized boolean mayComeToLead() {
		boolean stopping = this.started && !this.running;
		return this.override == null && this.settings.candidate() && !isNodeOff() && !stopping;
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return (cluster == this.cluster) ? this.candidate.warnings() : List.of();
	}

	@Override
	public long missedRuns() {
		return this.candidate.missedRunTracker().missedRuns();
	}

	@Override
	public synchronized void start() {
		Mocks.messengerOf(this.cluster).ifPresent(this::start);
	}

	private void start(GossipMessenger messenger) {
		this.running = true;
		if (!this.started) {
			this.started = true;
			if (this.settings.candidate()) {
				messenger.register(PROCESS, this::respond);
			}
			long period = Math.min(STEP.toNanos(), this.settings.maxPause().toNanos() / 10);
			this.timer.scheduleWithFixedDelay(this::tick, 0, period, TimeUnit.NANOSECONDS);
		}
	}

	/**
	 * Step down. The election continues until the node leaves, so that the successor
	 * knows which jobs are still running.
	 */
	@Override
	public void stop(Duration timeout) {
		synchronized (this) {
			this.running = false;
		}
		step();
		synchronized (this) {
			if (this.candidate.election() != null) {
				this.candidate.missedRunTracker().stopping();
			}
		}
		// If a listener is closing the context, the successor starts when the node leaves
		if (!this.events.isListenerThread()) {
			await(() -> this.candidate.mayLeave(System.nanoTime()), timeout);
			step();
		}
	}

	@Override
	public LeadershipEvents events() {
		return this.events;
	}

	@Override
	public synchronized boolean hasRunningJobs() {
		return this.candidate.election() != null && !this.candidate.jobs().running().isEmpty();
	}

	@Override
	public void awaitJobs(Duration timeout) {
		step();
		await(this.candidate::hasReportedLastRun, timeout);
		synchronized (this) {
			this.candidate.leaving();
		}
	}

	private synchronized void await(BooleanSupplier condition, Duration timeout) {
		long deadline = System.nanoTime() + timeout.toNanos();
		try {
			while (!condition.getAsBoolean() && !waitsOnlyForShutdown() && deadline - System.nanoTime() > 0) {
				TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Return whether the remaining listener and jobs cannot return, because they have
	 * started the shutdown.
	 */
	private boolean waitsOnlyForShutdown() {
		Set<String> jobs = this.candidate.jobs().running();
		return !(jobs.isEmpty() && this.events.isIdle()) && !this.events.mayReturn()
				&& jobs.stream().map(this.jobThreads::get).allMatch(JobCalls::isClosingInAJob);
	}

	@Override
	public synchronized boolean isRunning() {
		return this.running;
	}

	@Override
	public void close() {
		this.timerThread.shutDown(this.timer);
		this.events.close();
		synchronized (this) {
			if (this.started) {
				this.cluster.getMessenger().unregister(PROCESS);
			}
		}
	}

	@Override
	public void observe(ApplicationContext context) {
		ServiceInternals.of(this.cluster).observe(context, this::membershipChanged);
	}

	private void membershipChanged(ApplicationEvent event) {
		if (this.started && (event instanceof NodeDownEvent || event instanceof NodeUpEvent)) {
			step();
		}
	}

	private void tick() {
		synchronized (this) {
			if (!keepAwake() || this.candidate.isStepDue(System.nanoTime())) {
				decide();
			}
		}
		act();
	}

	/**
	 * Make one step for all the messages that arrive until the timer's thread is free.
	 */
	private void requestStep() {
		if (this.stepRequested.compareAndSet(false, true)) {
			try {
				this.timer.execute(() -> {
					this.stepRequested.set(false);
					step();
				});
			}
			catch (RejectedExecutionException ex) {
				// The bean has been destroyed
			}
		}
	}

	private void step() {
		decide();
		act();
	}

	private void act() {
		sendClaims();
		if (this.outcome.self()) {
			this.whileLeading.run();
		}
	}

	void sendClaims() {
		List<Runnable> calls = new ArrayList<>();
		synchronized (this) {
			Election election = this.candidate.election();
			if (election != null) {
				election.takeCalls(System.nanoTime()).forEach((call) -> calls.add(() -> call(election, call)));
			}
		}
		calls.forEach(Runnable::run);
	}

	/**
	 * Renew the last decision, unless its inputs have changed or the process was paused.
	 */
	private synchronized boolean keepAwake() {
		boolean unchanged = readInputs().equals(this.inputs);
		// After the links, as in a decision
		long now = System.nanoTime();
		if (!unchanged || !this.candidate.keepAwake(now)) {
			return false;
		}
		this.outcome = new Outcome(this.outcome.leader(), this.outcome.self(), now);
		return true;
	}

	private Inputs readInputs() {
		NodeName self = (this.override == null && this.cluster.isRunning()) ? this.cluster.getNodeName() : null;
		return (self != null) ? new Inputs(self, this.cluster.getTrustedNodes(), this.cluster.isReady())
				: new Inputs(null, List.of(), false);
	}

	private synchronized void decide() {
		Inputs inputs = readInputs();
		if (!inputs.equals(this.inputs)) {
			this.links = instancesAmong(inputs.nodes());
		}
		this.inputs = inputs;
		NodeName self = inputs.self();
		Map<NodeName, Instant> instances = this.links;
		// After the links, so that a pause cannot close one without showing in the time
		long now = System.nanoTime();
		if (self != null && !this.settings.candidate()) {
			this.observer.poll(instances.keySet().stream().filter((node) -> !node.equals(self)).toList(), now);
			this.outcome = new Outcome(this.observer.leader(), false, now);
			return;
		}
		this.candidate.step((self != null) ? new Candidate.View(self,
				Objects.toString(this.cluster.getEnvironment(), ""), instances, inputs.ready(),
				this.cluster::isConnecting, this.cluster.isJoining(), this::isGone, this::hasLeft) : null, this.running,
				now);
		Election election = this.candidate.election();
		this.outcome = new Outcome((election != null) ? election.leader(now) : null,
				election != null && election.isLeader(now), now);
		notifyAll();
	}

	private boolean isGone(NodeName node) {
		ServiceInternals internals = ServiceInternals.of(this.cluster);
		return internals.hasLeft(node) || internals.wasUnresponsive(node);
	}

	private boolean hasLeft(NodeName node) {
		return ServiceInternals.of(this.cluster).hasLeft(node);
	}

	private Map<NodeName, Instant> instancesAmong(List<GossipNode> nodes) {
		Map<NodeName, Instant> links = new HashMap<>();
		for (GossipNode node : nodes) {
			if (this.instances.includes(node.application())) {
				links.put(node.name(), Objects.requireNonNullElse(node.connectedAt(), Instant.EPOCH));
			}
		}
		return links;
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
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
				requestStep();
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
			if (!keepAwake()) {
				decide();
			}
			Election election = this.candidate.election();
			Claim own = (election != null && claim != null) ? election.received(message.node(), claim) : null;
			if (election != null && own != null) {
				response = own.toTerm();
				if (election.isChallenged()) {
					decide();
				}
			}
		}
		requestStep();
		return response;
	}

	/**
	 * The state of the cluster that a decision reads.
	 *
	 * @param self this node, or {@code null} if it takes no part
	 */
	private record Inputs(@Nullable NodeName self, List<GossipNode> nodes, boolean ready) {

		Inputs {
			// An application's own service may change its list in place
			nodes = List.copyOf(nodes);
		}

	}

	private record Outcome(@Nullable NodeName leader, boolean self, long at) {
	}

}
