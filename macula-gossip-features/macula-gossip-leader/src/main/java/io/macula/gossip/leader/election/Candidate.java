package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.gate.DeclaredJob;
import io.macula.gossip.leader.gate.MissedRuns;
import io.macula.gossip.leader.report.JobState;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * This instance as a candidate. In each step it runs the {@link Election} and the checks
 * for pauses, lost leaders and partitions, and publishes any change of the lead. It also
 * decides whether a job may start. It outlives an election, which ends when the node's
 * name changes. It has no I/O or thread, and is given the time. Not thread-safe, except
 * for its warnings.
 */
public final class Candidate {

	private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * The time between steps while there is a leader and nothing changes. Only timeouts
	 * of several seconds are running then.
	 */
	private static final Duration SETTLED_STEP = Duration.ofSeconds(1);

	private final ElectionSettings settings;

	private final Listeners listeners;

	private final Log logger;

	private final LongSupplier wallClock;

	private final JobState jobs;

	private final LeaderConfirmations confirmations = new LeaderConfirmations();

	private final PauseCheck pauseCheck;

	private final LostLeaders lostLeaders;

	private final CutOffCheck cutOffCheck;

	private final MinorityWait minorityWait;

	private final FullerCandidates fullerCandidates;

	private final FitterCandidates fitterCandidates;

	private final ElectionLog log;

	private final ElectionWarnings warnings;

	private final MissedRunTracker missedRunTracker;

	private @Nullable Election election;

	/** When this node came up; {@code null} while it is between two names. */
	private @Nullable Object upSince;

	/**
	 * The election for which the last granted event was published, or {@code null} before
	 * the first and after a revoked event.
	 */
	private @Nullable Election granted;

	private @Nullable Handover handover;

	private @Nullable Long handedOverAt;

	private Map<NodeName, ?> instances = Map.of();

	/** The instances without this one. */
	private Map<NodeName, ?> links = Map.of();

	private long steppedAt;

	private boolean callsHeldElsewhere;

	private boolean settled;

	/** How often this instance has come to lead. */
	private long term;

	public Candidate(ElectionSettings settings, Listeners listeners, Log logger, LongSupplier wallClock) {
		this.settings = settings;
		this.listeners = listeners;
		this.logger = logger;
		this.wallClock = wallClock;
		this.jobs = new JobState(wallClock);
		this.lostLeaders = new LostLeaders(logger);
		this.cutOffCheck = new CutOffCheck(settings, logger);
		this.minorityWait = new MinorityWait(settings.minorityWait(), logger, wallClock);
		this.fullerCandidates = new FullerCandidates(this.jobs, logger);
		this.fitterCandidates = new FitterCandidates(this.jobs, logger);
		this.log = new ElectionLog(logger);
		this.pauseCheck = new PauseCheck(settings.minPause());
		this.warnings = new ElectionWarnings(settings, logger);
		this.missedRunTracker = new MissedRunTracker(this.jobs, logger);
	}

	@Nullable Election election() {
		return this.election;
	}

	public boolean hasTicket() {
		return this.election != null && this.election.claim().hasTicket();
	}

	public JobState jobs() {
		return this.jobs;
	}

	MissedRunTracker missedRunTracker() {
		return this.missedRunTracker;
	}

	public long missedRuns() {
		return missedRunTracker().missedRuns();
	}

	/**
	 * Return whether a job is running here that another instance could start.
	 */
	public boolean hasRunningJobs() {
		return election() != null && !jobs().running().isEmpty();
	}

	CutOffCheck cutOffCheck() {
		return this.cutOffCheck;
	}

	public List<String> warnings() {
		return Stream
			.of(this.warnings.current(), this.missedRunTracker.current(), this.minorityWait.warnings(),
					this.cutOffCheck.warnings())
			.flatMap(List::stream)
			.toList();
	}

	/**
	 * Decide on the current state of the cluster.
	 * @param view that state, or {@code null} if this node takes no part
	 * @param active whether the {@code Leadership} bean is running
	 */
	void step(@Nullable View view, boolean active, long now) {
		Election election = (view != null) ? elect(view, active, now) : null;
		this.election = election;
		if (view != null && election != null) {
			// The others must not rely on an instance that is about to leave
			boolean leaving = (!active || view.closing()) && !election.claim().hasTicket();
			reportIf(this.jobs.setHoldingCalls(this.cutOffCheck.isHoldingCalls() && !leaving));
			reportIf(this.jobs.reportLongRuns());
			this.callsHeldElsewhere = election.claims().anyMatch((entry) -> entry.getValue().jobs().holdingCalls());
			this.confirmations.check(election, now);
			this.warnings.reportRivals(election, view.cluster()::hasPeers);
		}
		else {
			this.lostLeaders.clear();
		}
		NodeName leader = (election != null) ? election.leader(now) : null;
		this.log.leaderIs(leader);
		this.jobs.taskTimes()
			.follow((election != null && leader != null) ? election.jobs().tasksOf(leader) : null,
					this.wallClock.getAsLong());
		if (view != null && election != null && active) {
			this.warnings.check(election, view.cluster(), now);
			this.missedRunTracker.check(election, now);
		}
		else {
			this.warnings.clear();
		}
		publishChange((election != null && election.isLeader(now)) ? election : null, now);
		this.steppedAt = now;
		this.settled = election != null && election.claim().hasTicket() && election.leader(now) != null
				&& this.handover == null && !this.pauseCheck.isPending(now) && this.lostLeaders.isEmpty();

	}

	/**
	 * Record the observed leader in place of a step, because this instance is no
	 * candidate.
	 * @param active whether the {@code Leadership} bean is running
	 */
	void observe(@Nullable NodeName leader, boolean active, long now) {
		this.log.leaderIs(leader);
		if (active) {
			this.warnings.checkObserved(leader, now);
		}
		else {
			this.warnings.clear();
		}
	}

	/**
	 * Note that this process is running, in place of a step. The caller knows that its
	 * view has not changed.
	 * @return {@code false} if the process may have been paused, which needs a step
	 */
	boolean keepAwake(long now) {
		if (this.election == null || this.election.wasPaused(now) || this.pauseCheck.hasResumed(now)) {
			return false;
		}
		this.election.keepAwake(now);
		this.pauseCheck.keepAwake(now);
		return true;
	}

	/**
	 * Count a time that the monotonic clock has missed as a pause.
	 */
	void slept(long nanos) {
		this.pauseCheck.slept(nanos);
		if (this.election != null) {
			this.election.slept(nanos);
		}
	}

	long wallTime() {
		return this.wallClock.getAsLong();
	}

	/**
	 * Return whether time alone may have changed a decision.
	 */
	boolean isStepDue(long now) {
		return !this.settled || now - this.steppedAt >= SETTLED_STEP.toNanos();
	}

	/**
	 * Return whether a step would change nothing that cannot wait for the next one that
	 * is due.
	 */
	boolean isResting() {
		return this.settled && this.election != null && this.election.isQuietFollower();
	}

	private Election elect(View view, boolean active, long now) {
		Object upSince = view.instances().get(view.self());
		Election election = this.election;
		if (view.instances() != this.instances || election == null || !election.self().equals(view.self())) {
			this.instances = view.instances();
			this.links = new HashMap<>(view.instances());
			this.links.remove(view.self());
		}
		Map<NodeName, ?> links = this.links;
		if (election == null || !election.self().equals(view.self()) || !Objects.equals(upSince, this.upSince)) {
			this.upSince = upSince;
			election = new Election(view.self(), view.cluster().environment(), this.settings, this.jobs, this.log, now);
			this.lostLeaders.clear();
		}
		this.jobs.expireLeftRunning(now);
		election.jobs().runningJobs().forEach((node, running) -> {
			if (!links.containsKey(node) && view.cluster().hasLeft(node)) {
				this.jobs.leftRunning(running, now);
			}
		});
		this.pauseCheck.step(election, links, view.cluster()::isGone, now);
		Map<NodeName, ?> peers = this.lostLeaders.addTo(links, election, view.cluster(), now);
		election.history().linksChange(peers, view.cluster()::hasLeft);
		this.fullerCandidates.check(election, now);
		this.fitterCandidates.check(election, view.cluster().isHealthy(), now);
		election.setStopping(!active || view.closing());
		election.follow(peers, now);
		this.cutOffCheck.step(election, view.cluster(), now);
		boolean minority = this.minorityWait.step(this.cutOffCheck, election, now);
		election.step(active && view.ready(), minority, view.connecting(), view.joining(), now);
		return election;
	}

	private void publishChange(@Nullable Election leading, long now) {
		Election before = this.granted;
		this.granted = leading;
		if (before != null && before != leading) {
			this.handover = new Handover(before, now, this.listeners.publish(false));
		}
		if (leading != null && leading != before) {
			this.term++;
			this.missedRunTracker.granted(leading, wallTime());
			this.listeners.publish(true);
		}

		if (this.handover != null && this.handover.tryEnd(this.listeners, this.jobs, this.logger, now)) {
			this.handover = null;
			this.handedOverAt = now;
		}
	}

	/**
	 * Return whether a stopping instance has finished its handover, and the others know
	 * its last runs.
	 */
	public boolean mayLeave(long now) {
		return this.handover == null && (this.election == null || this.election.isReported()
				|| this.handedOverAt == null || now - this.handedOverAt >= CONFIRMATION_TIMEOUT.toNanos());
	}

	/**
	 * Return whether no job is running here, and the others know that if one has.
	 */
	public boolean hasReportedLastRun() {
		return this.election == null || (this.jobs.running().isEmpty()
				&& ((this.handover == null && this.handedOverAt == null) || this.election.isReported()));
	}

	/**
	 * The node is about to leave.
	 */
	public void leaving() {
		if (this.election != null && !this.election.peers().isEmpty() && !this.jobs.running().isEmpty()) {
			this.logger.info(
					"Leaving although the @LeaderOnly methods %s are still running. The next leader skips them for %d s."
						.formatted(new TreeSet<>(this.jobs.running()), JobState.HANDOVER_TIMEOUT.toSeconds()));
		}
	}

	/**
	 * Ask another leader to confirm that it leads, as in {@link LeaderConfirmations}.
	 */
	CompletableFuture<Boolean> awaitOtherLeader(boolean silent, long now) {
		return this.confirmations.request(this.election, silent ? this.cutOffCheck.latestAnswer() : null, now);
	}

	/**
	 * Return whether another instance held its calls for silent nodes when this one last
	 * took part.
	 */
	boolean areCallsHeldElsewhere() {
		return this.callsHeldElsewhere;
	}

	/**
	 * Return whether this instance led before a pause, and does not know yet if it still
	 * does.
	 */
	boolean isLeadInDoubt(long now) {
		return this.election != null && this.election.isLeader(now) && this.pauseCheck.isPending(now);
	}

	/**
	 * Return whether the leader's link has closed, and it may have ended.
	 */
	boolean hasLostLeader() {
		return !this.lostLeaders.isEmpty();
	}

	boolean runsElsewhere(String job) {
		return this.election != null && (this.election.jobs().runnerOf(job) != null || this.jobs.wasLeftRunning(job));
	}

	/**
	 * Begin a job if it may run here.
	 * @param leading whether this instance leads, which a test may have decided
	 */
	boolean begin(String job, boolean leading) {
		if (!leading || runsElsewhere(job)) {
			this.log.skipped(job, leading, false);
			this.missedRunTracker.skipped(job);
			return false;
		}
		join(job);
		return true;
	}

	/**
	 * Begin a job, whoever leads.
	 */
	void join(String job) {
		boolean first = !this.jobs.running().contains(job);
		this.jobs.begin(job);
		this.missedRunTracker.started(job);
		if (this.election != null) {
			this.election.jobStarted(job);
			// Only an instance that does not lead reports its running jobs
			reportIf(first && this.granted != this.election);
		}
	}

	void skippedRepetition(String job) {
		this.log.skipped(job, true, true);
	}

	void end(String job) {
		boolean reported = this.jobs.end(job);
		if (this.election != null) {
			this.election.jobEnded(reported);
		}
	}

	void completed(String job, boolean success, long now) {
		this.fitterCandidates.completed(job, success, now);
		reportIf(success && this.election != null && this.election.jobs().succeeded(job));
	}

	long term() {
		return this.term;
	}

	void missed(MissedRuns runs) {
		this.missedRunTracker.missed(runs, this.election != null && this.election.history().knowsAllRuns(),
				this.wallClock.getAsLong());
	}

	void declare(DeclaredJob job) {
		reportIf(this.jobs.declare(job));
	}

	void declareOther(String method) {
		reportIf(this.jobs.otherMethods().add(method));
	}

	/**
	 * Send the claim again if the job state has changed.
	 */
	void reportIf(boolean changed) {
		if (changed && this.election != null) {
			this.election.renew();
		}
	}

	/**
	 * The cluster as this node sees it.
	 *
	 * @param self this node
	 * @param instances this instance and the connected ones, each with the time at which
	 * it came up; the same object for as long as they do not change
	 * @param ready whether this node accepts traffic
	 * @param closing whether its context has begun to close
	 * @param connecting whether nodes were connecting before the instances were read;
	 * {@code false} for a candidate that has a ticket
	 * @param joining whether this node was joining before the instances were read
	 * @param cluster answers all other queries
	 */
	record View(NodeName self, Map<NodeName, ?> instances, boolean ready, boolean closing, boolean connecting,
			boolean joining, ClusterState cluster) {
	}

	/**
	 * The application's listeners for leadership events.
	 */
	public interface Listeners {

		/**
		 * Queue a granted or revoked event.
		 * @return completes when its listeners have returned or were left behind
		 */
		CompletableFuture<?> publish(boolean granted);

		/**
		 * Stop waiting for the listener that is running, and deliver the next event.
		 * @return a description of that listener, or {@code null} if none is running
		 */
		@Nullable String leaveBehind();

	}

}
