package io.macula.gossip.leader.election;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.ClockReading;
import org.jspecify.annotations.Nullable;

/**
 * Handles the election's ticks and messages, and knows when they need a decision. It has
 * no I/O or thread, and is given its clock, so the simulation runs it too. Not
 * thread-safe, except for {@link #isLeader()}, {@link #leader()} and {@link #closing()}.
 */
public final class ElectionLoop {

	/**
	 * The longest time for which {@link #isLeadInDoubt()} holds.
	 */
	public static final Duration PAUSE_CHECK_TIMEOUT = PauseCheck.TIMEOUT;

	/**
	 * The longest time for which {@link #hasLostLeader()} holds.
	 */
	public static final Duration LOST_LEADER_TIMEOUT = LostLeaders.TIMEOUT;

	private static final Duration TICK = Duration.ofMillis(100);

	private static final Duration FIRST_ELECTION = Duration.ofSeconds(30);

	private static final Duration AFTER_JOINING = Duration.ofSeconds(1);

	private final ElectionSettings settings;

	private final ClusterState cluster;

	private final Audience instances;

	private final Candidate candidate;

	private final LeaderObserver observer;

	private final LongSupplier clock;

	/** What the last decision was based on. */
	private ClusterState.@Nullable Inputs inputs;

	private Map<NodeName, Instant> links = Map.of();

	private @Nullable Long awaitedSince;

	private @Nullable Long firstWaitAt;

	private @Nullable Long joinedAt;

	private boolean firstElectionOver;

	private boolean started;

	private boolean running;

	private volatile boolean closing;

	private volatile @Nullable Boolean override;

	/**
	 * Read without the lock, which is held while the application's metadata is computed.
	 */
	private volatile Outcome outcome = new Outcome(null, false, new ClockReading(0, 0));

	private ClockReading readAt;

	public ElectionLoop(ElectionSettings settings, ClusterState cluster, Audience instances, Candidate candidate,
			LeaderObserver observer, LongSupplier clock) {
		this.settings = settings;
		this.cluster = cluster;
		this.instances = instances;
		this.candidate = candidate;
		this.observer = observer;
		this.clock = clock;
		this.readAt = readClocks();
	}

	Candidate candidate() {
		return this.candidate;
	}

	/**
	 * Return the time in nanoseconds.
	 */
	long now() {
		return this.clock.getAsLong();
	}

	public boolean isLeader() {
		Boolean override = this.override;
		Outcome outcome = this.outcome;
		return (override != null) ? override : outcome.self() && isFresh(outcome);
	}

	/**
	 * Return whether the last decision, however old, has made this node the leader.
	 */
	boolean wasElected() {
		return this.outcome.self();
	}

	public @Nullable NodeName leader() {
		Outcome outcome = this.outcome;
		return isFresh(outcome) ? outcome.leader() : null;
	}

	private boolean isFresh(Outcome outcome) {
		return outcome.at().nanosUntil(readClocks()) <= this.settings.maxPause().toNanos();
	}

	private ClockReading readClocks() {
		return new ClockReading(now(), this.candidate.wallTime());
	}

	/**
	 * Like {@link #now()}, but first count a sleep of the machine as a pause. It shortens
	 * no timeout, because a clock correction looks the same.
	 */
	private long wakeUp() {
		ClockReading before = this.readAt;
		this.readAt = readClocks();
		long slept = before.nanosUntil(this.readAt) - (this.readAt.nanos() - before.nanos());
		if (slept > this.settings.minPause().toNanos()) {
			this.candidate.slept(slept);
		}
		return this.readAt.nanos();
	}

	/**
	 * Return the decision of a test that has replaced the election, if any.
	 */
	public @Nullable Boolean override() {
		return this.override;
	}

	public void override(boolean leader) {
		this.override = leader;
	}

	/**
	 * Return whether a job must wait, because this leader was paused and does not know
	 * yet if it still leads.
	 */
	public boolean isLeadInDoubt() {
		return this.override == null && this.candidate.isLeadInDoubt(wakeUp());
	}

	/**
	 * Return whether this instance is a candidate that is sure of no leader, and is not
	 * stopping.
	 */
	boolean isElecting() {
		return (mayComeToLead() && leader() == null) || hasLostLeader();
	}

	/**
	 * Return whether this instance leads, or is in an election that has not taken too
	 * long. Too few candidates may be running.
	 */
	boolean leadsOrMayLeadSoon() {
		if (wasElected() || !isElecting() || !this.cluster.hasBeenReady()) {
			return wasElected() || isElecting();
		}
		long since = Objects.requireNonNullElse(this.awaitedSince, now());
		this.awaitedSince = since;
		return this.cluster.read().ready()
				&& now() - since < FIRST_ELECTION.plus(this.settings.initialDelay()).toNanos();
	}

	/**
	 * Return whether a scheduler's call should wait, because this node is joining and
	 * knows of no leader yet. The election ends just after the joining. The wait is
	 * limited, because the application's start-up may be waiting for that call.
	 */
	boolean awaitsFirstElection() {
		long now = now();
		this.firstElectionOver |= !mayComeToLead() || leader() != null || this.closing;
		if (this.firstElectionOver) {
			return false;
		}
		this.firstWaitAt = Objects.requireNonNullElse(this.firstWaitAt, now);
		this.firstElectionOver = now - this.firstWaitAt >= FIRST_ELECTION.toNanos()
				|| (this.joinedAt != null && now - this.joinedAt >= AFTER_JOINING.toNanos());
		return !this.firstElectionOver;
	}

	/**
	 * Return whether the leader's link has closed, and this instance may have to take
	 * over.
	 */
	public boolean hasLostLeader() {
		NodeName leader = leader();
		return mayComeToLead() && (this.candidate.hasLostLeader() || (leader != null && hasJustGoneDown(leader)));
	}

	/**
	 * The application's listeners can learn of a departure before the next decision.
	 */
	private boolean hasJustGoneDown(NodeName leader) {
		return !wasElected() && this.links.containsKey(leader) && !this.cluster.isConnected(leader);
	}

	boolean mayComeToLead() {
		boolean stopping = this.started && !this.running;
		return this.override == null && this.settings.candidate() && !isNodeOff() && !stopping;
	}

	boolean isNodeOff() {
		return this.cluster.isOff();
	}

	public boolean isRunning() {
		return this.running;
	}

	public void start() {
		this.started = true;
		this.running = true;
	}

	/**
	 * Note for the next decision that the context has begun to close. The successor is
	 * usually elected during the drain, before {@link #stop()}.
	 */
	public void closing() {
		this.closing = true;
	}

	/**
	 * Step down. The election continues until the node leaves, so that the successor
	 * knows which jobs are still running.
	 */
	public void stop() {
		this.running = false;
		decide();
		if (this.candidate.election() != null) {
			this.candidate.missedRunTracker().stopping(this.cluster.hasBeenReady());
		}
	}

	/**
	 * Queue behind the others, if this node leads. A decision must follow.
	 */
	public void stepDown() {
		Election election = this.candidate.election();
		if (election != null && isLeader()) {
			election.dropTicket();
		}
	}

	/**
	 * Return the time until the next tick, in nanoseconds. A follower at rest needs only
	 * enough ticks to tell a pause from the time between them.
	 */
	public long tickDelay() {
		long maxPause = this.settings.maxPause().toNanos();
		long busy = Math.min(TICK.toNanos(), maxPause / 10);
		Election election = this.candidate.election();
		return (needsDecision() || election == null || election.hasReports()) ? busy
				: Math.max(busy, Math.min(this.settings.minPause().toNanos() / 3, maxPause / 9));
	}

	/**
	 * Return whether a decision should soon follow the messages so far.
	 */
	public boolean needsDecision() {
		return !this.candidate.isResting();
	}

	public void tick() {
		if (!keepAwake() || this.candidate.isStepDue(now())) {
			decide();
		}
	}

	/**
	 * Renew the last decision, unless its inputs have changed or the process was paused.
	 */
	private boolean keepAwake() {
		boolean unchanged = readInputs().equals(this.inputs);
		// After the links, as in a decision
		long now = wakeUp();
		if (!unchanged || !this.candidate.keepAwake(now)) {
			return false;
		}
		this.outcome = new Outcome(this.outcome.leader(), this.outcome.self(), this.readAt);
		return true;
	}

	private ClusterState.Inputs readInputs() {
		return (this.override == null) ? this.cluster.read() : ClusterState.Inputs.NONE;
	}

	public void decide() {
		boolean elects = this.override == null && this.settings.candidate();
		// This question scans all members, and a ticket makes it irrelevant
		boolean connecting = elects && !this.candidate.hasTicket() && this.cluster.isConnecting();
		boolean joining = elects && this.cluster.isJoining();
		ClusterState.Inputs inputs = readInputs();
		if (!inputs.equals(this.inputs)) {
			this.links = instancesAmong(inputs.nodes());
		}
		this.inputs = inputs;
		NodeName self = inputs.self();
		// After the links, so that a pause cannot close one without showing in the time
		long now = wakeUp();
		if (self != null && !this.settings.candidate()) {
			this.observer.poll(this.links.keySet().stream().filter((node) -> !node.equals(self)).toList(), now);
			this.outcome = new Outcome(this.observer.leader(), false, this.readAt);
			this.candidate.observe(this.outcome.leader(), this.running, now);
			return;
		}
		this.candidate.step((self != null)
				? new Candidate.View(self, this.links, inputs.ready(), this.closing, connecting, joining, this.cluster)
				: null, this.running, now);
		Election election = this.candidate.election();
		this.outcome = new Outcome((election != null) ? election.leader(now) : null,
				election != null && election.isLeader(now), this.readAt);
		this.firstElectionOver |= this.outcome.leader() != null;
		if (this.joinedAt == null && election != null && election.hasListened()) {
			this.joinedAt = now;
		}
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

	/**
	 * Return the calls to make now. Pass the result of each to {@link #completed}.
	 */
	public List<Call> takeCalls() {
		Election election = this.candidate.election();
		return (election != null) ? election.takeCalls(now()).stream().map((call) -> new Call(election, call)).toList()
				: List.of();
	}

	/**
	 * Record the result of a call.
	 * @param response the response, or {@code null} if the call has failed
	 * @param absent whether it has failed because the node is no candidate
	 * @return whether a decision should follow soon; a tick retries other failures
	 */
	public boolean completed(Call call, @Nullable Term response, boolean absent) {
		Claim claim = Claim.read(response);
		if (claim != null) {
			call.election().confirmed(call.content(), claim);
		}
		else {
			call.election().failed(call.content(), absent);
		}
		return (claim != null || absent) && needsDecision();
	}

	/**
	 * Respond to another node's claim. Ask {@link #needsDecision()} afterwards.
	 */
	public Term respond(NodeName node, @Nullable Term request) {
		Claim claim = Claim.read(request);
		if (!keepAwake()) {
			decide();
		}
		Election election = this.candidate.election();
		Claim own = (election != null && claim != null) ? election.received(node, claim) : null;
		if (election == null || own == null) {
			return AtomTerm.UNDEFINED;
		}
		Term response = own.toTerm();
		if (election.isChallenged()) {
			decide();
		}
		return response;
	}

	/**
	 * A call that sends a claim.
	 *
	 * @param election the election that it belongs to, which may have ended
	 * @param content the node and the claim
	 */
	public record Call(Election election, Election.Call content) {

		public NodeName node() {
			return this.content.node();
		}

		public Term request() {
			return this.content.claim().toTerm();
		}

	}

	private record Outcome(@Nullable NodeName leader, boolean self, ClockReading at) {
	}

}
