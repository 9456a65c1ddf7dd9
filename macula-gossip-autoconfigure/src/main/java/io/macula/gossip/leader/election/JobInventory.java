package io.macula.gossip.leader.election;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.leader.job.CronSchedule;
import io.macula.gossip.leader.job.DeclaredJob;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that an instance has.
 *
 * @param jobs the names of its {@linkplain DeclaredJob declared jobs}
 * @param cronRuns for each of its {@linkplain CronSchedule#key() schedules}, the time up
 * to which the runs are accounted for, in milliseconds since the epoch; until then, the
 * negated time since which the schedule is known
 * @param otherMethods the names of its other {@code @LeaderOnly} methods, such as
 * listeners and those that a scheduler's task calls
 */
record JobInventory(Set<String> jobs, Map<String, Long> cronRuns, Set<String> otherMethods) {

	/** Fills the first element, which nobody reads. */
	private static final Term UNUSED = BinaryTerm.ofUtf8("-");

	JobInventory {
		jobs = Set.copyOf(jobs);
		cronRuns = Map.copyOf(cronRuns);
		otherMethods = Set.copyOf(otherMethods);
	}

	/**
	 * Return whether this instance can do all that another does as the leader.
	 */
	boolean includes(JobInventory other) {
		return this.jobs.containsAll(other.jobs) && other.otherMethods.stream()
			.allMatch((method) -> this.otherMethods.contains(method) || this.jobs.contains(method));
	}

	Term toTerm() {
		return TupleTerm.of(UNUSED, JobReport.toTerm(this.jobs),
				ListTerm.of(this.cronRuns.entrySet()
					.stream()
					.<Term>map((run) -> TupleTerm.of(BinaryTerm.ofUtf8(run.getKey()), IntegerTerm.of(run.getValue())))
					.toList()),
				JobReport.toTerm(this.otherMethods));
	}

	static @Nullable JobInventory read(Term term) {
		if (!(term instanceof TupleTerm tuple && tuple.size() >= 4 && tuple.get(2) instanceof ListTerm runs)) {
			return null;
		}
		Map<String, Long> cronRuns = new HashMap<>();
		runs.elements().stream().limit(JobReport.MAX_JOBS).forEach((run) -> {
			if (run instanceof TupleTerm pair && pair.size() == 2 && pair.get(0) instanceof BinaryTerm key
					&& pair.get(1) instanceof IntegerTerm time && time.isLong()) {
				cronRuns.put(String.valueOf(key.utf8()), time.longValue());
			}
		});
		return new JobInventory(JobReport.names(tuple.get(1)), cronRuns, JobReport.names(tuple.get(3)));
	}

}
