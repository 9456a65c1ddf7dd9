package io.macula.gossip.leader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;

import io.macula.gossip.NodeName;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Reports the runs that happen on no instance. It is updated under the election's lock,
 * and read on any thread.
 */
final class JobWarnings {

	/**
	 * A deployment that adds a job keeps changing the candidates, which restarts this
	 * time.
	 */
	private static final Duration LEADER_WITHOUT_JOB = Duration.ofSeconds(25);

	/** The same, if the leader's version shows that a deployment is in progress. */
	private static final Duration DEPLOYMENT = Duration.ofMinutes(10);

	private static final Duration FREQUENT = Duration.ofMinutes(1);

	private final JobState jobs;

	private final Log logger;

	private final LongAdder missedRuns = new LongAdder();

	private final Set<String> skippedStartUpTasks = new TreeSet<>();

	/** The jobs that ran here, or that another leader had. */
	private final Set<String> handled = new HashSet<>();

	/**
	 * Whether this instance has neither seen a leader nor waited for one after joining.
	 */
	private boolean starting = true;

	private List<Object> situation = List.of();

	private long since;

	private boolean notStartedLogged;

	private volatile List<String> current = List.of();

	JobWarnings(JobState jobs, Log logger) {
		this.logger = logger;
		this.jobs = jobs;
	}

	List<String> current() {
		return this.current;
	}

	long missedRuns() {
		return this.missedRuns.sum();
	}

	void started(String job) {
		this.handled.add(job);
	}

	void notStarted(String job) {
		if (!this.notStartedLogged) {
			this.notStartedLogged = true;
			this.logger.info(
					"Skipping %s and other @LeaderOnly methods, because the node is not started. In a test, add @AutoConfigureTestGossip and call GossipTestNetwork.grantLeadership()."
						.formatted(job));
		}
	}

	void skipped(String job, @Nullable Election election, long now, long wallTime) {
		DeclaredJob declared = this.jobs.declared().get(job);
		if (declared != null && declared.startUpTask()) {
			this.skippedStartUpTasks.add(job);
		}
		NodeName leader = (election != null) ? election.leader(now) : null;
		JobInventory inventory = (election != null && leader != null) ? election.inventoryOf(leader) : null;
		this.jobs.cronRuns()
			.skipped(job,
					(schedule) -> leader != null && (inventory == null || !inventory.cronRuns().containsKey(schedule)),
					wallTime);
	}

	/**
	 * Warn if the leader keeps lacking jobs that this instance has.
	 */
	void check(Election election, long now) {
		NodeName leader = election.leader(now);
		if (leader == null || leader.equals(election.self())) {
			this.starting &= !election.lacksCandidates();
			this.situation = List.of();
			this.current = List.of();
			return;
		}
		this.starting = false;
		JobInventory inventory = election.inventoryOf(leader);
		List<String> lacking = new ArrayList<>();
		for (String job : this.jobs.declared().keySet()) {
			if (inventory == null || inventory.jobs().contains(job)) {
				this.handled.add(job);
			}
			else {
				lacking.add(job);
			}
		}
		if (inventory == null || lacking.isEmpty()) {
			this.situation = List.of();
			this.current = List.of();
			return;
		}
		checkLacking(lacking, leader, election.peers(),
				inventory.version().equals(this.jobs.version()) ? LEADER_WITHOUT_JOB : DEPLOYMENT, now);
	}

	private void checkLacking(List<String> lacking, NodeName leader, Set<NodeName> peers, Duration timeout, long now) {
		List<Object> situation = List.of(leader, peers);
		if (!situation.equals(this.situation)) {
			this.situation = situation;
			this.since = now;
		}
		if (now - this.since >= timeout.toNanos()) {
			String warning = "The @LeaderOnly methods %s do not run, because the leader %s does not have them. Set macula.gossip.leader.candidate=false on the instances without them, or give those another spring.application.name."
				.formatted(lacking, leader);
			if (!this.current.contains(warning)) {
				this.logger.warn(warning);
			}
			this.current = List.of(warning);
		}
	}

	/**
	 * This instance has become the leader, and has started no job yet.
	 */
	void granted(Election election, long wallTime) {
		this.jobs.declared()
			.keySet()
			.stream()
			.filter((job) -> election.runnerOf(job) != null || this.jobs.running().contains(job))
			.forEach((job) -> this.jobs.cronRuns().running(job, wallTime));
		for (CronRuns.Missed missed : this.jobs.cronRuns().takeMissed()) {
			this.missedRuns.add(missed.count());
			String message = describe(missed, election.wasHandedOver());
			// Such a job falls into the first election of most starts
			if (this.starting && !missed.schedule().next(missed.last()).isAfter(missed.last().plus(FREQUENT))) {
				this.logger.info(message);
			}
			else {
				this.logger.warn(message);
			}
		}
		this.starting = false;
	}

	private static String describe(CronRuns.Missed missed, boolean certain) {
		String job = missed.schedule().job();
		String runs = (missed.count() > 1)
				? "%d runs of %s, due from %s to %s, %s".formatted(missed.count(), job, missed.first(), missed.last(),
						certain ? "were" : "may have been")
				: "The run of %s, due at %s, %s".formatted(job, missed.first(), certain ? "was" : "may have been");
		return runs
				+ " missed while no instance was leading. A cron run is not made up: start it yourself if it is needed.";
	}

	/**
	 * This instance is stopping.
	 */
	void stopping() {
		this.skippedStartUpTasks.removeAll(this.handled);
		if (!this.skippedStartUpTasks.isEmpty()) {
			this.logger.warn(
					"This instance stops before a leader has run the @LeaderOnly start-up tasks %s. In an application that exits after start-up, remove @LeaderOnly or set spring.main.keep-alive=true."
						.formatted(this.skippedStartUpTasks));
			this.skippedStartUpTasks.clear();
		}
	}

}
