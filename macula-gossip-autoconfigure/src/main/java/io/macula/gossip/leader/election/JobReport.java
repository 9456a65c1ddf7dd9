package io.macula.gossip.leader.election;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * What a candidate reports of its jobs to one other candidate.
 *
 * @param started the jobs that it has started since the two were linked
 * @param running the jobs that it still runs although it no longer leads
 * @param inventory its jobs
 * @param holdingCalls whether it holds its calls for silent nodes, because it may be cut
 * off
 */
record JobReport(Set<String> started, Set<String> running, JobInventory inventory, boolean holdingCalls) {

	static final JobReport EMPTY = new JobReport(Set.of(), Set.of(), new JobInventory(Set.of(), Map.of(), Set.of()),
			false);

	/**
	 * Maximum number of jobs that are read from other nodes.
	 */
	static final int MAX_JOBS = 10_000;

	JobReport {
		started = Set.copyOf(started);
		running = Set.copyOf(running);
	}

	Term toTerm() {
		return TupleTerm.of(toTerm(this.started), toTerm(this.running), this.inventory.toTerm(),
				Term.of(this.holdingCalls));
	}

	static Term toTerm(Set<String> jobs) {
		return ListTerm.of(jobs.stream().<Term>map(BinaryTerm::ofUtf8).toList());
	}

	static @Nullable JobReport read(Term term) {
		if (!(term instanceof TupleTerm tuple && tuple.size() >= 3)) {
			return null;
		}
		JobInventory inventory = JobInventory.read(tuple.get(2));
		// The baseline sends three elements
		boolean holdingCalls = tuple.size() > 3 && AtomTerm.TRUE.equals(tuple.get(3));
		return (inventory != null) ? new JobReport(names(tuple.get(0)), names(tuple.get(1)), inventory, holdingCalls)
				: null;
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
