package io.macula.gossip.leader.report;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * What a candidate reports of its jobs to one other candidate.
 *
 * @param started the jobs and periodic tasks that it has started since the two were
 * linked, until the other has confirmed them
 * @param running the jobs that it still runs although it no longer leads
 * @param inventory its jobs
 * @param holdingCalls whether it holds its calls for silent nodes, because it may be cut
 * off
 * @param dueTimes for each of its tasks with a trigger, the last due time that is
 * accounted for
 * @param progress which due times those are, and how its work is going
 */
public record JobReport(Set<String> started, Set<String> running, JobInventory inventory, boolean holdingCalls,
		Map<String, Long> dueTimes, JobProgress progress) {

	/**
	 * The report of an instance without jobs.
	 */
	public static final JobReport EMPTY = new JobReport(Set.of(), Set.of(), new JobInventory(Set.of(), Set.of()), false,
			Map.of(), JobProgress.NONE);

	/**
	 * Maximum number of jobs that are read from other nodes.
	 */
	static final int MAX_JOBS = 10_000;

	public JobReport {
		started = Set.copyOf(started);
		running = Set.copyOf(running);
	}

	/**
	 * Return whether nothing has changed since an earlier report, except for the due
	 * times and the runs in progress.
	 */
	public boolean differsOnlyInRuns(JobReport before) {
		boolean sameTasks = this.progress.base() != 0
				|| (before.progress.base() == 0 && this.dueTimes.keySet().equals(before.dueTimes.keySet()));
		return sameTasks && this.started.isEmpty() && this.running.equals(before.running)
				&& this.holdingCalls == before.holdingCalls && this.inventory.equals(before.inventory)
				&& this.progress.standing().equals(before.progress.standing()) && this.progress.succeeded().isEmpty();
	}

	public Term toTerm() {
		return TupleTerm.of(toTerm(this.started), toTerm(this.running), this.inventory.toTerm(),
				Term.of(this.holdingCalls), timesToTerm(this.dueTimes), this.progress.toTerm());
	}

	public static Term toTerm(Set<String> jobs) {
		return ListTerm.of(jobs.stream().<Term>map(BinaryTerm::ofUtf8).toList());
	}

	public static @Nullable JobReport read(Term term) {
		if (!(term instanceof TupleTerm tuple && tuple.size() >= 5)) {
			return null;
		}
		JobInventory inventory = JobInventory.read(tuple.get(2));
		return (inventory != null)
				? new JobReport(names(tuple.get(0)), names(tuple.get(1)), inventory, AtomTerm.TRUE.equals(tuple.get(3)),
						times(tuple.get(4)), (tuple.size() > 5) ? JobProgress.read(tuple.get(5)) : JobProgress.NONE)
				: null;
	}

	static Term timesToTerm(Map<String, Long> times) {
		return ListTerm.of(times.entrySet()
			.stream()
			.<Term>map((time) -> TupleTerm.of(BinaryTerm.ofUtf8(time.getKey()), IntegerTerm.of(time.getValue())))
			.toList());
	}

	static Map<String, Long> times(Term term) {
		Map<String, Long> times = new HashMap<>();
		if (term instanceof ListTerm list) {
			list.elements().stream().limit(MAX_JOBS).forEach((entry) -> {
				if (entry instanceof TupleTerm pair && pair.size() == 2 && pair.get(0) instanceof BinaryTerm key
						&& pair.get(1) instanceof IntegerTerm time && time.isLong()) {
					times.put(String.valueOf(key.utf8()), time.longValue());
				}
			});
		}
		return times;
	}

	static Set<String> names(Term term) {
		if (!(term instanceof ListTerm list)) {
			return Set.of();
		}
		return list.elements()
			.stream()
			.limit(MAX_JOBS)
			.map((name) -> (name instanceof BinaryTerm binary) ? binary.utf8() : null)
			.filter(Objects::nonNull)
			.collect(Collectors.toSet());
	}

}
