package io.macula.gossip.leader.runner;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.etf.Term;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.leader.election.Candidate;
import io.macula.gossip.leader.election.ElectionJobGate;
import io.macula.gossip.leader.election.ElectionLoop;
import io.macula.gossip.leader.election.ElectionSettings;
import io.macula.gossip.leader.election.LeaderObserver;
import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.job.JobInvoker;
import io.macula.gossip.leader.job.StopLog;
import io.macula.gossip.support.logging.ListenerWatch;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;

/**
 * Gives the {@link ElectionLoop} its timer, lock and network, and publishes its outcome.
 * Thread-safe.
 */
final class ElectionRunner implements LeadershipRunner, ElectionJobGate.Runner {

	private static final String PROCESS = "macula_gossip_leader";

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	private final FeatureNode cluster;

	private final ElectionSettings settings;

	private final LeadershipPublisher publisher;

	private final OwnedThreads timerThread = new OwnedThreads();

	private final ScheduledThreadPoolExecutor timer = this.timerThread.timer("gossip-leader-");

	private final LeadershipEvents events;

	/** Guarded by this object. */
	private final ElectionLoop loop;

	/** Guarded by this object. */
	private final Candidate candidate;

	private final Map<String, Thread> jobThreads = new HashMap<>();

	private final AtomicBoolean stepRequested = new AtomicBoolean();

	private volatile boolean started;

	private volatile Runnable afterStep = () -> {
	};

	ElectionRunner(Leadership source, FeatureNode cluster, ElectionSettings settings, @Nullable String application,
			BooleanSupplier healthy, LeadershipPublisher publisher) {
		this.cluster = cluster;
		this.settings = settings;

		this.publisher = publisher;
		this.timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
		ListenerWatch watch = cluster.watchListeners("leadership events");
		this.events = new LeadershipEvents(source, (event) -> watch.run(() -> publish(event)), this::step,
				cluster::retrying);
		this.candidate = new Candidate(settings, this.events, LogFactory.getLog(Leadership.class),
				System::currentTimeMillis);
		this.loop = new ElectionLoop(settings, new ServiceClusterState(cluster, healthy, this::requestStep),
				Audience.of(application), this.candidate,
				new LeaderObserver((node) -> call(node, LeaderObserver.QUERY)), System::nanoTime);
	}

	@Override
	public boolean isLeader() {
		return this.loop.isLeader();
	}

	@Override
	public Optional<NodeName> getLeader() {
		Boolean override = this.loop.override();
		if (override != null) {
			return Optional.ofNullable(override ? this.cluster.service().getNodeName() : null);
		}
		return Optional.ofNullable(this.loop.leader());
	}

	@Override
	public synchronized boolean isQueued() {
		return this.candidate.hasTicket();
	}

	@Override
	public void stepDown(Leadership source) {
		synchronized (this) {
			this.loop.stepDown();
		}
		if (this.loop.override() != null) {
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
			changed = leader != Boolean.TRUE.equals(this.loop.override());
			this.loop.override(leader);
		}
		if (changed) {
			this.publisher
				.publishAndRethrow(leader ? new LeadershipGrantedEvent(source) : new LeadershipRevokedEvent(source));
		}
	}

	private void publish(ApplicationEvent event) {
		// Waits for the step that queued the event, so that listeners see its outcome
		decide();
		this.publisher.publish(event);
	}

	@Override
	public JobGate jobGate(Leadership leadership, Runnable afterStep) {
		this.afterStep = afterStep;
		return new ElectionJobGate(this, this.loop, leadership::isLeader);
	}

	@Override
	public String clusterName() {
		return this.cluster.service().getCluster();
	}

	@Override
	public void awaitPauseCheck() {
		waitWhile(this.loop::isLeadInDoubt, ElectionLoop.PAUSE_CHECK_TIMEOUT);
	}

	@Override
	public void awaitLostLeader() {
		// A step ends the hold, and may come late
		waitWhile(this.loop::hasLostLeader, ElectionLoop.LOST_LEADER_TIMEOUT.multipliedBy(2));
	}

	@Override
	public void awaitAnswers(BooleanSupplier done) {
		waitWhile(() -> !done.getAsBoolean(), CALL_TIMEOUT);
	}

	private synchronized void waitWhile(BooleanSupplier condition, Duration timeout) {
		long deadline = System.nanoTime() + timeout.toNanos();
		try {
			while (condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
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
	@Override
	public synchronized void jobBegun(String job) {
		this.jobThreads.put(job, Thread.currentThread());
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return (cluster == this.cluster.service()) ? this.candidate.warnings() : List.of();
	}

	@Override
	public long missedRuns() {
		return this.candidate.missedRuns();
	}

	@Override
	public synchronized void start() {
		this.cluster.messenger().ifPresent(this::start);
	}

	private void start(GossipMessenger messenger) {
		this.loop.start();
		if (!this.started) {
			this.started = true;
			if (this.settings.candidate()) {
				this.events.start();
				messenger.register(PROCESS, this::respond);
			}
			scheduleTick(0);
		}
	}

	@Override
	public void closing() {
		this.loop.closing();
	}

	@Override
	public void stop(Duration timeout) {
		update(this.loop::stop);
		act();
		// If a listener is closing the context, the successor starts when the node leaves
		if (!this.events.isListenerThread()) {
			awaitHandover(timeout);
			step();
		}
	}

	/**
	 * The timeout is short if {@link LeaderShutdown} waits for the jobs afterwards.
	 */
	private synchronized void awaitHandover(Duration timeout) {
		BooleanSupplier done = () -> this.candidate.mayLeave(System.nanoTime());
		if (timeout.compareTo(StopLog.DELAY) <= 0) {
			await(done, timeout);
			return;
		}
		await(done, StopLog.DELAY);
		if (!done.getAsBoolean()) {
			StopLog.waitingFor(awaitedJobs(), this.events.awaitedListener());
			await(done, timeout.minus(StopLog.DELAY));
			awaitedJobs().forEach(StopLog::unfinished);
		}
	}

	private List<String> awaitedJobs() {
		return this.candidate.jobs()
			.running()
			.stream()
			.filter((job) -> !JobInvoker.isClosingInAJob(this.jobThreads.get(job)))
			.toList();
	}

	@Override
	public LeadershipEvents events() {
		return this.events;
	}

	@Override
	public synchronized boolean hasRunningJobs() {
		return this.candidate.hasRunningJobs();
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
			while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
				this.events.skipClosingListener();
				if (waitsOnlyForShutdown()) {
					return;
				}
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
		return !(jobs.isEmpty() && this.events.isIdle()) && !this.events.hasListenersToAwait()
				&& jobs.stream().map(this.jobThreads::get).allMatch(JobInvoker::isClosingInAJob);
	}

	@Override
	public synchronized boolean isRunning() {
		return this.loop.isRunning();
	}

	@Override
	public void close() {
		synchronized (this) {
			this.timer.shutdown();
		}
		this.timerThread.awaitEnd();
		this.events.close();
		synchronized (this) {
			if (this.started) {
				this.cluster.service().getMessenger().unregister(PROCESS);
			}
		}
	}

	@Override
	public void observe(ApplicationContext context) {
		this.cluster.observe(context, this::membershipChanged, this.timer);
	}

	private void membershipChanged(ApplicationEvent event) {
		if (this.started && (event instanceof NodeDownEvent || event instanceof NodeUpEvent)) {
			requestStep();
		}
	}

	private void tick() {
		try {
			update(this.loop::tick);
			act();
		}
		finally {
			synchronized (this) {
				scheduleTick(this.loop.tickDelay());
			}
		}
	}

	private void scheduleTick(long nanos) {
		if (!this.timer.isShutdown()) {
			this.timer.schedule(this::tick, nanos, TimeUnit.NANOSECONDS);
		}
	}

	/**
	 * Make one step for all the messages and events that arrive until the timer's thread
	 * is free.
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
		this.afterStep.run();
	}

	@Override
	public void sendClaims() {
		List<ElectionLoop.Call> calls;
		synchronized (this) {
			calls = this.loop.takeCalls();
		}
		calls.forEach(this::call);
	}

	private void decide() {
		update(this.loop::decide);
	}

	/**
	 * Run a part of the loop that may decide, and wake up the threads that wait for that.
	 */
	private synchronized void update(Runnable change) {
		change.run();
		notifyAll();
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	private CompletableFuture<@Nullable Term> call(NodeName node, Term request) {
		return this.cluster.call(node, PROCESS, request, Term.class, CALL_TIMEOUT);
	}

	private void call(ElectionLoop.Call call) {
		call(call.node(), call.request()).whenComplete((response, failure) -> {
			boolean absent = failure instanceof CallException ex && ex.getReason() == CallException.Reason.NO_PROCESS;
			boolean news;
			synchronized (this) {
				news = this.loop.completed(call, response, absent);
			}
			if (news) {
				requestStep();
			}
		});
	}

	private Term respond(GossipMessage message) {
		Term request = message.body(Term.class);
		if (LeaderObserver.QUERY.equals(request)) {
			return Term.of(isLeader());
		}
		Term response;
		boolean news;
		synchronized (this) {
			response = this.loop.respond(message.node(), request);
			news = this.loop.needsDecision();
		}
		if (news) {
			// That step also wakes up the waiting threads
			requestStep();
		}
		return response;
	}

}
