package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.report.JobInventory;
import io.macula.gossip.leader.report.JobState;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Gives up this instance's ticket in favour of a candidate that has all of its jobs and
 * more, such as a worker beside a web instance. Otherwise the further jobs would run
 * nowhere. Any other difference is ignored, because it looks like a renamed job. Used
 * under the election's lock.
 */
final class FullerCandidates {

	/** Shorter, so that a follower has stepped aside when its leader does. */
	private static final Duration AS_A_FOLLOWER = Duration.ofSeconds(20);

	private final JobState jobs;

	private final Log logger;

	private @Nullable Long since;

	FullerCandidates(JobState jobs, Log logger) {
		this.jobs = jobs;
		this.logger = logger;
	}

	/**
	 * Queue behind such a candidate once it has waited for long enough. A step must
	 * follow.
	 */
	void check(Election election, long now) {
		NodeName fuller = find(election);
		this.since = (fuller != null) ? Objects.requireNonNullElse(this.since, now) : null;
		boolean leader = election.isLeader(now);
		if (this.since != null
				&& now - this.since >= (leader ? MissedRunTracker.LEADER_WITHOUT_JOB : AS_A_FOLLOWER).toNanos()) {
			if (leader) {
				this.logger.info("Yielding leadership, because %s has all of this instance's @LeaderOnly jobs and more."
					.formatted(fuller));
			}
			this.since = null;
			election.dropTicket();
		}
	}

	/**
	 * The lead passes to each candidate in between, so those must have all the jobs too.
	 */
	private @Nullable NodeName find(Election election) {
		int jobs = this.jobs.declared().size();
		if (election.claims().noneMatch((other) -> inventory(other).jobs().size() > jobs)) {
			return null;
		}
		JobInventory inventory = this.jobs.inventory();
		return election.queuedBehind()
			.takeWhile((other) -> inventory(other).includes(inventory))
			.filter((other) -> inventory(other).jobs().size() > jobs)
			.map(Map.Entry::getKey)
			.findFirst()
			.orElse(null);
	}

	private static JobInventory inventory(Map.Entry<NodeName, Claim> candidate) {
		return candidate.getValue().jobs().inventory();
	}

}
