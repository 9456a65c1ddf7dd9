package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

import io.macula.gossip.leader.report.JobInventory;
import io.macula.gossip.leader.report.JobState;
import io.macula.gossip.leader.report.Standing;
import org.apache.commons.logging.Log;

/**
 * Gives up this instance's ticket in favour of a candidate with a better
 * {@link Standing}, because a job keeps failing here or this instance is unhealthy. A job
 * that fails everywhere leaves no better candidate, so the last one stays. Used under the
 * election's lock.
 */
final class FitterCandidates {

	private static final int MIN_FAILURES = 3;

	private static final Duration MIN_DURATION = Duration.ofSeconds(10);

	private static final Duration RETRY_AFTER = Duration.ofMinutes(10);

	private final JobState jobs;

	private final Log logger;

	private final Map<String, Failures> inARow = new HashMap<>();

	/** When each job last failed that has kept failing. */
	private final Map<String, Long> failing = new HashMap<>();

	FitterCandidates(JobState jobs, Log logger) {
		this.jobs = jobs;
		this.logger = logger;
	}

	void completed(String job, boolean success, long now) {
		if (success) {
			this.inARow.remove(job);
			this.failing.remove(job);
			return;
		}
		Failures failures = this.inARow.merge(job, new Failures(1, now),
				(before, one) -> new Failures(before.count() + 1, before.since()));
		if (failures.count() >= MIN_FAILURES && now - failures.since() >= MIN_DURATION.toNanos()) {
			this.failing.put(job, now);
		}
	}

	/**
	 * Report this instance's standing, and queue behind a better candidate. A step must
	 * follow.
	 */
	void check(Election election, boolean healthy, long now) {
		if (!election.claim().leading()) {
			this.inARow.clear();
		}
		this.failing.entrySet()
			.removeIf((job) -> now - job.getValue() >= RETRY_AFTER.toNanos() || election.claims()
				.anyMatch((other) -> other.getValue().jobs().progress().succeeded().contains(job.getKey())));
		Standing standing = new Standing(!healthy, this.failing.keySet());
		if (this.jobs.setStanding(standing)) {
			election.renew();
		}
		if (standing.equals(Standing.GOOD)) {
			return;
		}
		// The leader waits until the followers in between have stepped aside
		boolean leader = election.isLeader(now);
		election.queuedBehind()
			.limit(leader ? 1 : Long.MAX_VALUE)
			.filter((other) -> other.getValue().standing().isBetterThan(standing) && !hasFewerJobs(other.getValue()))
			.findFirst()
			.ifPresent((fitter) -> {
				if (leader) {
					this.logger.warn("Yielding leadership to %s, because %s.".formatted(fitter.getKey(),
							healthy ? "the @LeaderOnly methods %s keep failing here"
								.formatted(new TreeSet<>(standing.failing()))
									: "the health group has taken this instance out of rotation"));
				}
				election.dropTicket();
			});
	}

	/**
	 * {@link FullerCandidates} would pass the lead back.
	 */
	private boolean hasFewerJobs(Claim other) {
		JobInventory own = this.jobs.inventory();
		return own.includes(other.jobs().inventory()) && own.jobs().size() > other.jobs().inventory().jobs().size();
	}

	private record Failures(long count, long since) {
	}

}
