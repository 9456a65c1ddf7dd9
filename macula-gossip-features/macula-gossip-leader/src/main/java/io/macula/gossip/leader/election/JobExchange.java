package io.macula.gossip.leader.election;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.report.JobProgress;
import io.macula.gossip.leader.report.JobReport;
import io.macula.gossip.leader.report.JobState;
import io.macula.gossip.leader.report.TaskTimes;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the job reports that travel with the claims: the jobs that a leader
 * has started, and those that it still runs after stepping down. Used under the
 * election's lock.
 */
final class JobExchange {

	private final LinkedInstances peers;

	private final JobState jobs;

	JobExchange(LinkedInstances peers, JobState jobs) {
		this.peers = peers;
		this.jobs = jobs;
	}

	/**
	 * Return the report to send to a peer, with the due times that it lacks. A leader
	 * reports no running jobs, because no other node starts one.
	 */
	JobReport reportFor(LinkedInstance peer, boolean leader) {
		TaskTimes times = this.jobs.taskTimes();
		long base = times.baseFor(peer.confirmedTimes);
		return new JobReport(peer.unconfirmedJobs, leader ? Set.of() : this.jobs.running(), this.jobs.inventory(),
				this.jobs.isHoldingCalls(), times.report(base),
				new JobProgress(base, times.lastChange(), peer.receivedTimes, this.jobs.unfinished(), times.unstarted(),
						this.jobs.standing(), peer.succeededJobs));
	}

	boolean isHoldingCalls() {
		return this.jobs.isHoldingCalls();
	}

	/**
	 * This node has started a job.
	 * @return whether a peer does not know that yet
	 */
	boolean started(String job) {
		boolean news = false;
		for (LinkedInstance peer : this.peers.all()) {
			news |= peer.startedJobs.add(job) && peer.unconfirmedJobs.add(job);
		}
		return news;
	}

	/**
	 * A job has succeeded on this node.
	 * @return whether a peer on which it has failed does not know that yet
	 */
	boolean succeeded(String job) {
		boolean news = false;
		for (LinkedInstance peer : this.peers.all()) {
			news |= peer.claim != null && peer.claim.standing().failing().contains(job) && peer.succeededJobs.add(job);
		}
		return news;
	}

	/**
	 * A peer has sent a claim, which has not been stored yet.
	 */
	void received(LinkedInstance peer, Claim claim, long now) {
		if (peer.isNews(claim) && (peer.claim == null || peer.claim.jobs().running().isEmpty())) {
			peer.runningSince = now;
		}
		JobProgress progress = claim.jobs().progress();
		if (peer.isNews(claim)) {
			peer.succeededJobs.retainAll(progress.standing().failing());
		}
		// An instance of the baseline sends all its times, without numbers
		if (progress.base() == 0 && (peer.isNews(claim) || progress.lastChange() > peer.receivedTimes)) {
			peer.tasks = claim.jobs().dueTimes().keySet();
		}
		if (progress.base() <= peer.receivedTimes) {
			peer.receivedTimes = Math.max(peer.receivedTimes, progress.lastChange());
		}
		peer.confirmedTimes = progress.received();
		this.jobs.received(claim.jobs());
	}

	/**
	 * Return a previous leader that is still running a job, or {@code null}.
	 */
	@Nullable NodeName runnerOf(String job) {
		return this.peers.claims()
			.filter((entry) -> entry.getValue().jobs().running().contains(job))
			.map(Map.Entry::getKey)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return the jobs that each previous leader still runs.
	 */
	Map<NodeName, Set<String>> runningJobs() {
		return this.peers.claims()
			.filter((entry) -> !entry.getValue().jobs().running().isEmpty())
			.collect(Collectors.toMap(Map.Entry::getKey, (entry) -> entry.getValue().jobs().running()));
	}

	/**
	 * Return the jobs that previous leaders still run, and that this node does not have.
	 * It may have them under another name.
	 */
	List<String> unknownJobs() {
		return this.peers.all().stream().flatMap((peer) -> unknownJobs(peer).stream()).sorted().toList();
	}

	/**
	 * Return whether this node still waits for such a job before it leads.
	 */
	boolean awaitsUnknownJobs(long now) {
		return this.peers.all()
			.stream()
			.anyMatch((peer) -> now - peer.runningSince < JobState.HANDOVER_TIMEOUT.toNanos()
					&& !unknownJobs(peer).isEmpty());
	}

	private Set<String> unknownJobs(LinkedInstance peer) {
		JobReport report = (peer.claim != null) ? peer.claim.jobs() : JobReport.EMPTY;
		Set<String> unknown = new HashSet<>(report.running());
		unknown.removeAll(this.jobs.declared().keySet());
		// No instance declares a method that only the application calls
		unknown.retainAll(report.inventory().jobs());
		return unknown;
	}

	/**
	 * Return the last report of another candidate, or {@code null} if there is none.
	 */
	@Nullable JobReport reportOf(NodeName node) {
		LinkedInstance peer = this.peers.get(node);
		return (peer != null && peer.claim != null) ? peer.claim.jobs() : null;
	}

	/**
	 * Return the tasks of another candidate, or {@code null} if they are not known.
	 */
	@Nullable Set<String> tasksOf(NodeName node) {
		LinkedInstance peer = this.peers.get(node);
		return (peer != null && peer.claim != null) ? peer.tasks : null;
	}

}
