package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.job.DeclaredJob;
import io.macula.gossip.support.LogText;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the starts, skips and takeovers of jobs, and reports the runs that happen on no
 * instance. It keeps {@link CronRuns} up to date, which also prevents repeated cron runs.
 * It is updated under the election's lock, and read on any thread.
 */
final class MissedRunTracker {

	static final Duration LEADER_WITHOUT_JOB = Duration.ofSeconds(25);

	/** A deployment keeps changing the candidates, which restarts this time. */
	private static final Duration DEPLOYMENT = Duration.ofMinutes(10);

	private static final Duration FREQUENT = Duration.ofMinutes(1);

	private final JobState jobs;

	private final Log logger;

	private final LongAdder missedRuns = new LongAdder();

	private final LostCalls lostCalls;

	private final Map<String, Boolean> startUpTasksRun = new TreeMap<>();

	/**
	 * The jobs that this leader has yet to take over, each with the node that runs it.
	 */
	private final Map<String, NodeName> inherited = new TreeMap<>();

	/** Whether there has been a leader in a cluster of several candidates. */
	private boolean hadLeader;

	/**
	 * Whether this instance has neither seen a leader nor waited for one after joining.
	 */
	private boolean starting = true;

	private List<Object> situation = List.of();

	private long since;

	private long lackingSince;

	private boolean warned;

	private volatile List<String> current = List.of();

	MissedRunTracker(JobState jobs, Log logger) {
		this.logger = logger;
		this.jobs = jobs;
		this.lostCalls = new LostCalls(jobs, logger);
	}

	List<String> current() {
		return this.current;
	}

	long missedRuns() {
		return this.missedRuns.sum();
	}

	void started(String job) {
		this.lostCalls.started(job);
		this.startUpTasksRun.put(job, true);
	}

	void lost(String job, boolean shared, long now) {
		this.lostCalls.add(job, shared, now);
	}

	void skipped(String job, @Nullable Election election, long now, long wallTime) {
		DeclaredJob declared = this.jobs.declared().get(job);
		if (declared != null && declared.startUpTask()) {
			this.startUpTasksRun.putIfAbsent(job, false);
		}
		NodeName leader = (election != null) ? election.leader(now) : null;
		if (election != null && election.isLeader(now)) {
			// After a partition, a second leader may have started the job
			this.inherited.putIfAbsent(job, election.self());
		}
		boolean linked = election != null && leader != null && election.peers().contains(leader);
		JobInventory inventory = (election != null && leader != null) ? election.jobs().inventoryOf(leader) : null;
		this.jobs.cronRuns()
			.skipped(job, (schedule) -> linked && (inventory == null || !inventory.cronRuns().containsKey(schedule)),
					wallTime);
	}

	/**
	 * Report it if the leader keeps lacking jobs that this instance has.
	 */
	void check(Election election, long now) {
		if (election.otherLeaders().oneLedWhenItLinked()) {
			this.lostCalls.forgetShared();
		}
		this.lostCalls.reportDue(now);
		NodeName leader = election.leader(now);
		this.starting &= (leader == null || leader.equals(election.self())) && !election.lacksCandidates();
		this.hadLeader |= leader != null && !election.peers().isEmpty();
		JobInventory inventory = (leader != null) ? election.jobs().inventoryOf(leader) : null;
		List<String> lacking = this.jobs.declared()
			.keySet()
			.stream()
			.filter((job) -> inventory != null && !inventory.jobs().contains(job))
			.toList();
		List<Object> situation = List.of(lacking, election.peers());
		if (!situation.equals(this.situation)) {
			this.situation = situation;
			this.since = now;
		}
		if (lacking.isEmpty()) {
			this.lackingSince = now;
			this.warned = false;
			this.current = List.of();
		}
		else if (now - this.lackingSince >= LEADER_WITHOUT_JOB.toNanos()) {
			reportLacking(
					"The @LeaderOnly methods %s do not run, because the leader %s does not have them. That is normal during a deployment. Otherwise set macula.gossip.leader.candidate=false on the instances without them, or give those another spring.application.name."
						.formatted(lacking, leader),
					now);
		}
	}

	private void reportLacking(String message, long now) {
		if (this.current.isEmpty()) {
			this.logger.info(message);
		}
		this.current = List.of(message);
		if (!this.warned && now - this.since >= DEPLOYMENT.toNanos()) {
			this.warned = true;
			this.logger.warn(message);
		}
	}

	/**
	 * This instance has become the leader, and has started no job yet.
	 */
	void granted(Election election) {
		this.jobs.declared().keySet().forEach((job) -> this.inherited.put(job, election.self()));
		if (!election.jobs().unknownJobs().isEmpty()) {
			this.logger.warn(
					"Taking over leadership although a previous leader still runs the @LeaderOnly methods %s. If this instance has them under another name, they may run side by side."
						.formatted(LogText.sanitize(election.jobs().unknownJobs().toString(), 2000)));
		}
	}

	/**
	 * Report the missed runs of each job, as soon as no previous leader runs it.
	 */
	void takeOverJobs(Election election, long wallTime) {
		for (String job : List.copyOf(this.inherited.keySet())) {
			NodeName runner = election.jobs().runnerOf(job);
			// The runs that are due while its process may live on count as missed
			if (runner == null && this.jobs.wasLeftRunning(job)) {
				runner = election.self();
			}
			NodeName previous = (runner != null) ? this.inherited.put(job, runner) : this.inherited.remove(job);
			// A node that has left cannot report the end of its run
			if (this.jobs.running().contains(job)
					|| !(election.self().equals(previous) || election.peers().contains(previous))) {
				this.jobs.cronRuns().running(job, wallTime);
			}
			if (runner == null) {
				this.jobs.cronRuns().takeOver(job, wallTime).forEach((missed) -> report(missed, election));
			}
		}
		this.starting = false;
	}

	private void report(CronRuns.Missed missed, Election election) {
		this.missedRuns.add(missed.count());
		String message = describe(missed, election.history().knowsAllRuns());
		// Such a job falls into the first election of most starts
		if (this.starting && !missed.schedule().next(missed.last()).isAfter(missed.last().plus(FREQUENT))) {
			this.logger.info(message);
		}
		else {
			this.logger.warn(message);
		}
	}

	private static String describe(CronRuns.Missed missed, boolean certain) {
		String job = missed.schedule().job();
		String runs = (missed.count() > 1)
				? "%d runs of %s, due from %s to %s, %s".formatted(missed.count(), job, missed.first(), missed.last(),
						certain ? "were" : "may have been")
				: "The run of %s, due at %s, %s".formatted(job, missed.first(), certain ? "was" : "may have been");
		return runs + " missed. A cron job gets no catch-up run: start it yourself if it is needed.";
	}

	/**
	 * This instance is stopping.
	 * @param wasReady whether it has been ready
	 */
	void stopping(boolean wasReady) {
		this.lostCalls.reportAll();
		this.startUpTasksRun.values().removeIf((ran) -> ran);
		if (!this.hadLeader && !this.startUpTasksRun.isEmpty()) {
			String advice = wasReady
					? "In an application that exits after start-up, let main return or call SpringApplication.exit, instead of closing the context."
					: "It has never been ready, and only a ready instance can lead. Check for a runner that does not return.";
			this.logger.warn("This instance stops before a leader has run the @LeaderOnly start-up tasks %s. %s"
				.formatted(this.startUpTasksRun.keySet(), advice));
			this.startUpTasksRun.clear();
		}
	}

}
