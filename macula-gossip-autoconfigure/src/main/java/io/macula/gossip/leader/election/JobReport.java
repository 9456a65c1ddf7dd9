package io.macula.gossip.leader.election;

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
 * @param inventory its jobs, or {@code null} from a release that does not list them
 */
record JobReport(Set<String> started, Set<String> running, @Nullable JobInventory inventory) {

	/** Stands for the report of a release that neither sends nor reads one. */
	static final JobReport NONE = new JobReport(Set.of(), Set.of(), null);

	/**
	 * Maximum number of jobs that are read from other nodes.
	 */
	static final int MAX_JOBS = 10_000;

	JobReport {
		started = Set.copyOf(started);
		running = Set.copyOf(running);
	}

	boolean isAbsent() {
		return this == NONE;
	}

	Term toTerm() {
		return TupleTerm.of(toTerm(this.started), toTerm(this.running),
				(this.inventory != null) ? this.inventory.toTerm() : AtomTerm.UNDEFINED);
	}

	static Term toTerm(Set<String> jobs) {
		return ListTerm.of(jobs.stream().<Term>map(BinaryTerm::ofUtf8).toList());
	}

	static JobReport read(Term term) {
		return (term instanceof TupleTerm tuple && tuple.size() >= 2) ? new JobReport(names(tuple.get(0)),
				names(tuple.get(1)), (tuple.size() > 2) ? JobInventory.read(tuple.get(2)) : null) : NONE;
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
