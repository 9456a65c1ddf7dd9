package io.macula.gossip.leader.election;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.gate.DeclaredJob;
import io.macula.gossip.leader.gate.MissedRuns;
import io.macula.gossip.leader.gate.TaskName;
import io.macula.gossip.leader.report.JobReport;
import io.macula.gossip.leader.report.JobState;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;

/**
 * Reports the runs and calls that happen on no instance, and a leader that lacks jobs. It
 * is updated under the election's lock, and read on any thread.
 */
final class MissedRunTracker {

	static final Duration LEADER_WITHOUT_JOB = Duration.ofSeconds(25);

	/** A deployment keeps changing the candidates, which restarts this time. */
	private static final Duration DEPLOYMENT = Duration.ofMinutes(10);

	/** A busy scheduler tends to stay busy, so its further reports are no warnings. */
	private static final Duration BUSY_WARNINGS = Duration.ofHours(1);

	private final JobState jobs;

	private final Log logger;

	private final LongAdder missedRuns = new LongAdder();

	private final LostCalls lostCalls;

	private final Map<String, Boolean> startUpTasksRun = new TreeMap<>();

	private final Map<String, Long> warnedOfBusyScheduler = new HashMap<>();

	/** Whether there has been a leader in a cluster of several candidates. */
	private boolean hadLeader;

	/**
	 * Whether this instance has neither seen a leader nor waited for one after joining.
	 */
	private boolean starting = true;

	private boolean hasLed;

	private Instant grantedAt = Instant.EPOCH;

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

	void skipped(String job) {
		DeclaredJob declared = this.jobs.declared().get(job);
		if (declared != null && declared.startUpTask()) {
			this.startUpTasksRun.putIfAbsent(job, false);
		}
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
		if (election.isLeader(now)) {
			election.history().takeLastReports().forEach(this::reportInterrupted);
		}
		else if (election.followsALeader()) {
			election.history().takeLastReports();
		}
		JobReport report = (leader != null) ? election.jobs().reportOf(leader) : null;
		List<String> lacking = this.jobs.declared()
			.keySet()
			.stream()
			.filter((job) -> report != null && !report.inventory().jobs().contains(job))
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

	private void reportInterrupted(NodeName node, JobReport last) {
		Map<String, Long> unfinished = new TreeMap<>(last.progress().unfinished());
		last.running().forEach((job) -> unfinished.putIfAbsent(job, 0L));
		unfinished.forEach((job, due) -> this.logger
			.warn("The run of %s%s may be incomplete, because %s was lost during it. It is not repeated.".formatted(
					LogText.sanitize(job), (due != 0) ? ", due at %s,".formatted(Instant.ofEpochMilli(due)) : "",
					node)));
		last.progress().unstarted().forEach((task, count) -> {
			this.missedRuns.add(Math.max(0, count));
			this.logger.warn(
					"%d of the tasks '%s' had not started their run at %s when %s was lost. They do not start late, because they cannot be told apart. A task with its own toString() does."
						.formatted(count, LogText.sanitize(task),
								Instant.ofEpochMilli(this.jobs.taskTimes().of(new TaskName(task)).takenUntil()), node));
		});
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
	void granted(Election election, long wallTime) {
		this.grantedAt = Instant.ofEpochMilli(wallTime);
		this.starting &= !this.hasLed;
		this.hasLed = true;
		if (!election.jobs().unknownJobs().isEmpty()) {
			this.logger.warn(
					"Taking over leadership although a previous leader still runs the @LeaderOnly methods %s. If this instance has them under another name, they may run side by side."
						.formatted(LogText.sanitize(election.jobs().unknownJobs().toString(), 2000)));
		}
	}

	/**
	 * Report runs that happened nowhere.
	 * @param certain whether no other candidate can have made them
	 */
	void missed(MissedRuns runs, boolean certain, long wallTime) {
		this.missedRuns.add(runs.count());
		// A run that waits for the first election also holds up the scheduler's other
		// tasks
		boolean firstElection = this.starting && runs.cause() != MissedRuns.Cause.ABANDONED
				&& runs.cause() != MissedRuns.Cause.FAILOVER && runs.first().isBefore(this.grantedAt.plusSeconds(1));
		String message = switch (firstElection ? MissedRuns.Cause.WAITING : runs.cause()) {
			case WAITING -> describe(runs, true) + ", because the scheduler was waiting for "
					+ (firstElection ? "the first election." : "the other candidates to respond.");
			case FAILOVER -> describe(runs, certain)
					+ ". Only the latest run starts late, within ten minutes: start the others yourself if they are needed.";
			case BUSY_SCHEDULER -> describe(runs, true)
					+ ", because the scheduler had no free thread or the process was paused. For long jobs, raise spring.task.scheduling.pool.size.";
			case ABANDONED -> describe(runs, false)
					+ ". This instance stopped or lost the lead just before it: start it yourself if it is needed.";
		};
		if (firstElection || isRoutine(runs, wallTime)) {
			this.logger.info(message);
		}
		else {
			this.logger.warn(message);
		}
	}

	private boolean isRoutine(MissedRuns runs, long wallTime) {
		if (runs.cause() != MissedRuns.Cause.BUSY_SCHEDULER) {
			// A frequent job falls into the first election of most starts
			return this.starting && runs.frequent() && runs.cause() != MissedRuns.Cause.WAITING;
		}
		Long warnedAt = this.warnedOfBusyScheduler.get(runs.job());
		boolean recent = warnedAt != null && wallTime - warnedAt < BUSY_WARNINGS.toMillis();
		if (!recent) {
			this.warnedOfBusyScheduler.put(runs.job(), wallTime);
		}
		return recent;
	}

	private static String describe(MissedRuns runs, boolean certain) {
		return (runs.count() > 1)
				? "%d runs of %s, due from %s to %s, %s missed".formatted(runs.count(), runs.job(), runs.first(),
						runs.last(), certain ? "were" : "may have been")
				: "The run of %s, due at %s, %s missed".formatted(runs.job(), runs.first(),
						certain ? "was" : "may have been");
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
