package io.macula.gossip.leader;

import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;

/**
 * What a candidate reports of its jobs to one other candidate.
 *
 * @param started the jobs that it has started since the two were linked
 * @param running the jobs that it still runs although it no longer leads
 */
record JobReport(Set<String> started, Set<String> running) {

	static final JobReport NONE = new JobReport(Set.of(), Set.of());

	/**
	 * Maximum number of jobs that are read from other nodes.
	 */
	static final int MAX_JOBS = 10_000;

	JobReport {
		started = Set.copyOf(started);
		running = Set.copyOf(running);
	}

	Term toTerm() {
		return TupleTerm.of(toTerm(this.started), toTerm(this.running));
	}

	private static Term toTerm(Set<String> jobs) {
		return ListTerm.of(jobs.stream().<Term>map(BinaryTerm::ofUtf8).toList());
	}

	static JobReport read(Term term) {
		return (term instanceof TupleTerm tuple && tuple.size() >= 2)
				? new JobReport(names(tuple.get(0)), names(tuple.get(1))) : NONE;
	}

	private static Set<String> names(Term term) {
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
