package io.macula.gossip.leader.election;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.report.JobReport;
import io.macula.gossip.leader.report.JobState;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in the election, after Lamport's bakery algorithm. A ready node takes a
 * ticket above all that it knows. It takes a ticket, and later the lead, only after every
 * linked instance has confirmed its previous claim.
 * <p>
 * Each node votes for one candidate: the leader, or else the lowest ticket that reaches
 * enough nodes. A candidate leads while it has the minimum number of votes. A node votes
 * for another candidate only after the previous one has confirmed the withdrawal, so no
 * vote counts twice.
 * <p>
 * A change goes only to the instances that act on it, and the others get it with the next
 * call or response. So a follower that joins or leaves causes no call between the other
 * nodes.
 * <p>
 * It has no I/O, thread or clock. Not thread-safe.
 */
final class Election {

	/**
	 * While discovered nodes are still connecting, the initial delay is extended up to
	 * this factor.
	 */
	private static final int MAX_DELAYS = 4;

	private final NodeName self;

	private final ElectionSettings settings;

	private final String environment;

	private final LinkedInstances peers = new LinkedInstances();

	private final OtherLeaders otherLeaders;

	private final JobExchange jobs;

	private final LeaderHistory history = new LeaderHistory(this.peers);

	private final CallQueue calls;

	private final ElectionLog log;

	/**
	 * The version of this node's claim that each leader has to confirm.
	 */
	private long versionForLeaders;

	/** Whether a claim since the last step may have cost this node the lead. */
	private boolean challenged;

	/** Whether a message since the last step may change what a follower decides. */
	private boolean news;

	private Claim claim;

	/**
	 * The version that the peers must confirm before this node takes a ticket or the
	 * lead.
	 */
	private long ticketVersion = 1;

	/**
	 * The candidate that may still count this node's vote.
	 */
	private @Nullable NodeName votedFor;

	/**
	 * The version of the claim that withdrew that vote, or 0.
	 */
	private long withdrawnVersion;

	private long highestTicket;

	private long listeningSince;

	/**
	 * Whether this node has had time to find the other candidates, or has found them.
	 */
	private boolean listened;

	private long steppedAt;

	private boolean hasQueued;

	private boolean leader;

	private boolean stopping;

	Election(NodeName self, String environment, ElectionSettings settings, JobState jobs, ElectionLog log, long now) {
		this.log = log;
		this.self = self;
		this.environment = environment;
		this.otherLeaders = new OtherLeaders(self, this.peers);
		this.jobs = new JobExchange(this.peers, jobs);
		this.claim = new Claim(1, 0, false, false, new Vote(null, false, 1, false, environment, 0), JobReport.EMPTY,
				false);
		this.settings = settings;
		this.calls = new CallQueue(self, this.peers, now);
		this.listeningSince = now;
		this.steppedAt = now;
	}

	NodeName self() {
		return this.self;
	}

	Claim claim() {
		return this.claim;
	}

	JobExchange jobs() {
		return this.jobs;
	}

	LeaderHistory history() {
		return this.history;
	}

	OtherLeaders otherLeaders() {
		return this.otherLeaders;
	}

	private Claim claimFor(LinkedInstance peer) {
		return this.claim.with(this.jobs.reportFor(peer, this.leader));
	}

	boolean isLeader(long now) {
		return this.leader && !wasPaused(now);
	}

	@Nullable NodeName leader(long now) {
		if (wasPaused(now)) {
			return null;
		}
		return this.leader ? this.self : this.otherLeaders.in(ownVote().environment()).findFirst().orElse(null);
	}

	/**
	 * Return all leaders of the environment that this node works for.
	 */
	Stream<NodeName> leaders(long now) {
		return Stream.concat(Stream.ofNullable(isLeader(now) ? this.self : null),
				this.otherLeaders.in(ownVote().environment()));
	}

	/**
	 * Return whether this node does not lead, and is linked with one that does.
	 */
	boolean followsALeader() {
		return !this.claim.leading() && this.peers.leaders().anyMatch((entry) -> entry.getValue().hasTicket());
	}

	/**
	 * Return whether this node is queued behind a leader, and has nothing to decide or to
	 * send at once.
	 */
	boolean isQuietFollower() {
		return this.claim.hasTicket() && !this.claim.leading() && ownVote().leading() && !this.news
				&& !this.calls.hasDueCalls();
	}

	/**
	 * Return whether some peers have yet to be told who leads.
	 */
	boolean hasReports() {
		return this.calls.hasReports();
	}

	/**
	 * This node has started a job.
	 */
	void jobStarted(String job) {
		if (this.jobs.started(job)) {
			renew();
		}
	}

	/**
	 * A job of this node has ended.
	 * @param reported whether the peers know of it as unfinished
	 */
	void jobEnded(boolean reported) {
		if (reported || !this.leader) {
			renew();
		}
	}

	/**
	 * Return whether every peer has confirmed the version of the claim that it needs.
	 */
	boolean isReported() {
		return this.peers.all().stream().allMatch(LinkedInstance::isUpToDate);
	}

	/**
	 * Return the peers that have not confirmed this node's ticket.
	 */
	List<NodeName> unconfirmedPeers() {
		return this.peers.all()
			.stream()
			.filter((peer) -> !isConfirmed(peer))
			.map((peer) -> peer.name)
			.sorted()
			.toList();
	}

	boolean hasListened() {
		return this.listened;
	}

	boolean lacksCandidates() {
		return this.listened && reach() < this.settings.minimumNodes();
	}

	Set<NodeName> peers() {
		return this.peers.names();
	}

	Stream<Map.Entry<NodeName, Claim>> claims() {
		return this.peers.claims();
	}

	/**
	 * Return the candidates that could lead after this node, in their order.
	 */
	Stream<Map.Entry<NodeName, Claim>> queuedBehind() {
		Map.Entry<NodeName, Claim> own = Map.entry(this.self, this.claim);
		return claims()
			.filter((other) -> this.claim.hasTicket() && other.getValue().hasTicket()
					&& other.getValue().vote().eligible()
					&& other.getValue().vote().environment().equals(ownVote().environment())
					&& Claim.RANK.compare(own, other) < 0)
			.sorted(Claim.RANK);
	}

	Set<NodeName> candidates() {
		return claims().map(Map.Entry::getKey).collect(Collectors.toSet());
	}

	/**
	 * Take the current links. A {@link #step} must follow.
	 * @param links the other connected instances, each with a value that identifies its
	 * link
	 * @param now the time now, in nanoseconds
	 */
	void follow(Map<NodeName, ?> links, long now) {
		if (wasPaused(now)) {
			listenAgain(now);
		}
		this.steppedAt = now;
		this.challenged = false;
		this.news = false;
		this.peers.follow(links, this::require);
	}

	/**
	 * Decide this node's ticket, its vote and whether it leads.
	 * @param accepting whether this node accepts traffic
	 * @param minority whether it must not lead, because it may be cut off
	 * @param connecting whether nodes are discovered but not connected
	 * @param joining whether this node has yet to find the cluster
	 * @param now the time now, in nanoseconds
	 */
	void step(boolean accepting, boolean minority, boolean connecting, boolean joining, long now) {
		boolean ready = accepting && !minority && awaitedPeers().isEmpty();

		if (this.claim.hasTicket() && (!ready || (this.claim.isolated() && isOutranked()))) {
			if (this.leader && this.claim.isolated()) {
				// It may step down for a follower, before it has the leader's claim
				this.otherLeaders.reportedIn(this.environment).forEach(this.history::rivalReported);
			}
			dropTicket();
		}
		long delay = this.settings.initialDelay().toNanos() * (connecting ? MAX_DELAYS : 1);
		this.listened = this.listened || (!joining && now - this.listeningSince >= delay) || hasFoundAll();
		if (!this.claim.hasTicket() && ready && this.listened && isConfirmed()) {
			setTicket(++this.highestTicket, this.peers.claims().findAny().isEmpty());
		}
		// Until it has its ticket again, so that it comes before the new instances
		setWaiting(minority || (this.claim.waiting() && accepting && !this.claim.hasTicket()));
		vote();

		if (!this.claim.hasTicket() || countVotes() < this.settings.minimumNodes()
				|| this.peers.leaders().anyMatch(this::outranksSelf)) {
			this.leader = false;
		}
		else if (!this.claim.leading() && isConfirmed() && this.otherLeaders.in(this.environment).findAny().isEmpty()
				&& !this.jobs.awaitsUnknownJobs(now)) {
			this.leader = true;
			change(this.claim.ticket(), this.claim.isolated(), true);
			vote();
		}
	}

	private void setWaiting(boolean waiting) {
		if (waiting != this.claim.waiting()) {
			this.claim = this.claim.withWaiting(waiting);
			renew();
		}
	}

	/**
	 * Return the peers that wait because they may be cut off, if this node has never had
	 * a ticket. It must wait with them, because it is on their side of the partition and
	 * has not seen their losses.
	 */
	List<NodeName> awaitedPeers() {
		return (this.hasQueued || this.claim.waiting()) ? List.of()
				: claims().filter((entry) -> entry.getValue().waiting() && entry.getValue().concerns(this.environment))
					.map(Map.Entry::getKey)
					.sorted()
					.toList();
	}

	/**
	 * Say whether the application is stopping, before a step.
	 */
	void setStopping(boolean stopping) {
		this.stopping = stopping;
	}

	/**
	 * Note that this node is running, in place of a step, so that the interval does not
	 * count as a pause.
	 */
	void keepAwake(long now) {
		this.steppedAt = now;
	}

	void slept(long nanos) {
		this.steppedAt -= nanos;
	}

	/**
	 * Return whether a step must come before this node confirms a claim. The sender takes
	 * a confirmed withdrawal to mean that its vote no longer counts.
	 */
	boolean isChallenged() {
		return this.challenged;
	}

	/**
	 * Return whether this node reaches as many candidates as each one that is already
	 * queued. A newcomer then need not listen any longer, and can take over at once.
	 * Those that hold calls are counted too, so that another newcomer does not stand in
	 * for one of them.
	 */
	private boolean hasFoundAll() {
		List<Vote> queued = this.peers.claims()
			.map(Map.Entry::getValue)
			.filter((claim) -> claim.hasTicket() || claim.leading())
			.map(Claim::vote)
			.toList();
		return isConfirmed() && !queued.isEmpty()
				&& queued.stream().allMatch((vote) -> vote.reach() <= reach() && vote.holders() <= holders());
	}

	private long holders() {
		return this.peers.holders() + ((this.claim.waiting() || this.jobs.isHoldingCalls()) ? 1 : 0);
	}

	private void vote() {
		NodeName preferred = preferred();
		if (preferred != null && abstains() && !isLeading(preferred)) {
			preferred = null;
		}
		LinkedInstance previous = (this.votedFor != null) ? this.peers.get(this.votedFor) : null;
		boolean free = previous == null || previous.claim == null
				|| (this.withdrawnVersion != 0 && previous.confirmed >= this.withdrawnVersion);
		if (free || Objects.equals(preferred, this.votedFor)) {
			this.votedFor = preferred;
			this.withdrawnVersion = 0;
			setVote(preferred, preferred != null && isLeading(preferred), null);
		}
		else {
			setVote(null, false, null);
			this.withdrawnVersion = (this.withdrawnVersion != 0) ? this.withdrawnVersion : this.claim.version();
		}
	}

	/**
	 * Return whether this node votes for no new leader, because it is stopping and those
	 * that stay are enough. A successor that won with its vote would lose the lead when
	 * it leaves, unless another vote had come by then.
	 */
	private boolean abstains() {
		return this.stopping && this.settings.minimumNodes() > 1
				&& this.peers.all().stream().filter(LinkedInstance::isStaying).count() >= this.settings.minimumNodes();
	}

	/**
	 * Return the candidate to vote for. A leader keeps the vote until it has finished
	 * stepping down.
	 */
	@Nullable NodeName preferred() {
		if (this.claim.leading()) {
			return this.self;
		}
		if (this.votedFor != null && isLeading(this.votedFor)) {
			return this.votedFor;
		}
		Map.Entry<NodeName, Claim> own = Map.entry(this.self, this.claim);
		return this.peers.leaders()
			.min(Claim.RANK)
			.or(() -> Stream.concat(this.peers.claims(), Stream.of(own))
				.filter((entry) -> entry.getValue().hasTicket() && reachesEnough(entry))
				.min(Claim.RANK))
			.map(Map.Entry::getKey)
			.orElse(null);
	}

	private boolean reachesEnough(Map.Entry<NodeName, Claim> entry) {
		Vote vote = entry.getValue().vote();
		return entry.getKey().equals(this.self) ? reach() >= this.settings.minimumNodes()
				: vote.eligible() && vote.concerns(this.environment);
	}

	private boolean isLeading(NodeName node) {
		return node.equals(this.self) ? this.claim.leading()
				: this.peers.leaders().anyMatch((entry) -> entry.getKey().equals(node));
	}

	/**
	 * Count the votes for this node. It has none unless it votes for itself.
	 */
	private long countVotes() {
		return !this.self.equals(this.votedFor) ? 0
				: 1 + this.peers.claims().map(Map.Entry::getValue).filter(this::votesForThisNode).count();
	}

	private boolean votesForThisNode(Claim claim) {
		return this.self.equals(claim.vote().candidate());
	}

	long reach() {
		return this.peers.candidates() + 1;
	}

	/**
	 * Drop the ticket and repeat the initial delay. The others may have detected this
	 * node as down, so it must find them before it leads.
	 */
	void listenAgain(long now) {
		this.listeningSince = now;
		this.listened = false;
		dropTicket();
	}

	/**
	 * Return whether a peer has confirmed a version of the claim, or is no candidate.
	 */
	boolean hasConfirmed(NodeName node, long version) {
		LinkedInstance peer = this.peers.get(node);
		return peer == null || peer.absent || peer.confirmed >= version;
	}

	/**
	 * Stop leading, and queue behind the others.
	 */
	void dropTicket() {
		this.history.ticketDropped();
		this.leader = false;
		setTicket(0, false);
	}

	/**
	 * This node has finished stepping down, so its successor may start.
	 */
	void released() {
		if (!this.leader && this.claim.leading()) {
			change(this.claim.ticket(), this.claim.isolated(), false);
			if (this.claim.hasTicket()) {
				// Peers may now vote for another candidate. Leading again with their old
				// votes could make this node lose and regain the lead repeatedly.
				this.ticketVersion = this.claim.version();
			}
		}
	}

	/**
	 * Return the calls to make: one to each peer that has not confirmed the version of
	 * the claim that it needs.
	 */
	List<Call> takeCalls(long now) {
		return this.calls.take(this.claim.version(), now)
			.stream()
			.map((peer) -> new Call(peer.name, peer, claimFor(peer), peer.received))
			.toList();
	}

	/**
	 * A node has called with its claim.
	 * @return the response, or {@code null} while the node is not among the links
	 */
	@Nullable Claim received(NodeName node, Claim claim) {
		LinkedInstance peer = this.peers.get(node);
		if (peer == null) {
			return null;
		}
		record(peer, claim);
		this.calls.responded(peer);
		return claimFor(peer);
	}

	/**
	 * Record the response to a call. It confirms that the peer has the claim that this
	 * node sent, and carries the peer's own claim.
	 */
	void confirmed(Call call, Claim claim) {
		this.news |= call.peer().confirmed < call.peer().awaited;
		call.peer().calling = false;
		call.peer().confirmed = call.claim().version();
		call.peer().unconfirmedJobs.removeAll(call.claim().jobs().started());
		record(call.peer(), claim);
	}

	/**
	 * A call failed.
	 * @param call the call
	 * @param absent whether the node is no candidate, or no longer; if it becomes one, it
	 * calls
	 */
	void failed(Call call, boolean absent) {
		this.news = true;
		call.peer().calling = false;
		if (absent && call.peer().received == call.received()) {
			call.peer().absent = true;
			this.peers.setClaim(call.peer(), null);
		}
		this.calls.review(call.peer());
	}

	/**
	 * Have a peer confirm the current claim, or a later one.
	 */
	private void require(LinkedInstance peer) {
		this.calls.require(peer, this.claim.version());
	}

	private void record(LinkedInstance peer, Claim claim) {
		this.news |= !claim.isSameToAFollower(peer.claim);
		peer.absent = false;
		peer.received++;
		this.jobs.received(peer, claim, this.steppedAt);
		if (peer.isNews(claim)) {
			boolean rival = this.leader && claim.leading() && claim.hasTicket() && claim.concerns(this.environment);
			this.history.received(peer, claim, rival);
			peer.hasFollowed |= !claim.leading();
			peer.hasQueued |= claim.hasTicket();
			this.challenged |= this.leader
					&& (rival || (peer.claim != null && votesForThisNode(peer.claim) && !votesForThisNode(claim)));
			this.peers.setClaim(peer, claim);
		}
		this.calls.require(peer, claim.leading() ? this.versionForLeaders : 0);

		this.highestTicket = Math.max(this.highestTicket, claim.ticket());
		if (this.claim.isolated() && !claim.hasTicket()) {
			// It will queue behind this node
			change(this.claim.ticket(), false, this.claim.leading());
		}
		// The peer needs no call for this, because the response to its own counts it
		setVote(ownVote().candidate(), ownVote().leading(), peer);
	}

	Vote ownVote() {
		return this.claim.vote();
	}

	boolean wasPaused(long now) {
		return now - this.steppedAt > this.settings.maxPause().toNanos();
	}

	private boolean isConfirmed() {
		return this.peers.all().stream().allMatch(this::isConfirmed);
	}

	private boolean isConfirmed(LinkedInstance peer) {
		return peer.absent || peer.confirmed >= this.ticketVersion;
	}

	private boolean isOutranked() {
		return this.peers.claims().anyMatch(this::outranksSelf);
	}

	private boolean outranksSelf(Map.Entry<NodeName, Claim> entry) {
		return Claim.RANK.compare(entry, Map.entry(this.self, this.claim)) < 0;
	}

	private void setTicket(long ticket, boolean isolated) {
		this.hasQueued |= ticket != 0;
		change(ticket, isolated, this.claim.leading());
		this.ticketVersion = this.claim.version();
	}

	/**
	 * Send the claim again, because the job state has changed.
	 */
	void renew() {
		change(this.claim.ticket(), this.claim.isolated(), this.claim.leading());
	}

	/**
	 * Send a new version of the claim to each peer that leads, now or later.
	 */
	void renewForLeaders() {
		this.claim = this.claim.next(this.claim.ticket(), this.claim.isolated(), this.claim.leading(),
				this.claim.vote());
		this.versionForLeaders = this.claim.version();
		this.otherLeaders.linked().forEach(this::require);
	}

	private void change(long ticket, boolean isolated, boolean leading) {
		setClaim(this.claim.next(ticket, isolated, leading, this.claim.vote()));
		this.peers.all().forEach(this::require);
	}

	private void setClaim(Claim claim) {
		this.log.claimChanged(this.claim, claim);
		this.claim = claim;
	}

	/**
	 * Change the vote, and send it to the peers that act on the change.
	 * @param counted the peer whose own claim may have changed the reach
	 */
	private void setVote(@Nullable NodeName candidate, boolean leading, @Nullable LinkedInstance counted) {
		Vote vote = new Vote(candidate, leading, reach(), reach() >= this.settings.minimumNodes(),
				this.environment.isEmpty() ? environmentOf(candidate) : this.environment, holders());
		Vote before = ownVote();
		if (vote.equals(before)) {
			return;
		}
		setClaim(this.claim.next(this.claim.ticket(), this.claim.isolated(), this.claim.leading(), vote));
		if (vote.differsForAll(before, this.self)) {
			this.peers.all().forEach(this::require);
			return;
		}
		if (!Objects.equals(candidate, before.candidate())) {
			Stream.of(before.candidate(), candidate)
				.map(this.peers::get)
				.filter(Objects::nonNull)
				.forEach(this::require);
		}
		if (!Objects.equals(vote.leader(), before.leader())) {
			this.calls.report();
		}
		// Only hasFoundAll reads the reach, and only that of a queued node
		if ((vote.reach() != before.reach() || vote.holders() != before.holders())
				&& (this.claim.hasTicket() || this.claim.leading())) {
			this.peers.withoutTicket().stream().filter((peer) -> peer != counted).forEach(this::require);
		}
	}

	/**
	 * Return the environment of a candidate that votes for itself.
	 */
	private String environmentOf(@Nullable NodeName candidate) {
		LinkedInstance peer = (candidate != null) ? this.peers.get(candidate) : null;
		Vote vote = (peer != null && peer.claim != null) ? peer.claim.vote() : null;
		return (vote != null && Objects.equals(vote.candidate(), candidate)) ? vote.environment() : "";
	}

	/**
	 * A call that sends a claim.
	 *
	 * @param node the node to call
	 * @param peer its state on the link that the call uses
	 * @param claim the claim
	 * @param received how many claims had come from the node
	 */
	record Call(NodeName node, LinkedInstance peer, Claim claim, long received) {
	}

}
