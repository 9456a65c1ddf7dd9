package io.macula.gossip.leader.report;

import java.util.Set;

import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.leader.gate.DeclaredJob;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that an instance has.
 *
 * @param jobs the names of its {@linkplain DeclaredJob declared jobs}
 * @param otherMethods the names of its other {@code @LeaderOnly} methods, such as
 * listeners and those that a scheduler's task calls
 */
public record JobInventory(Set<String> jobs, Set<String> otherMethods) {

	/** Fills the first element. Nobody reads that or the third, which must be a list. */
	private static final Term UNUSED = BinaryTerm.ofUtf8("-");

	public JobInventory {
		jobs = Set.copyOf(jobs);
		otherMethods = Set.copyOf(otherMethods);
	}

	/**
	 * Return whether this instance can do all that another does as the leader.
	 */
	public boolean includes(JobInventory other) {
		return this.jobs.containsAll(other.jobs) && other.otherMethods.stream()
			.allMatch((method) -> this.otherMethods.contains(method) || this.jobs.contains(method));
	}

	Term toTerm() {
		return TupleTerm.of(UNUSED, JobReport.toTerm(this.jobs), ListTerm.EMPTY, JobReport.toTerm(this.otherMethods));
	}

	static @Nullable JobInventory read(Term term) {
		if (!(term instanceof TupleTerm tuple && tuple.size() >= 4)) {
			return null;
		}
		return new JobInventory(JobReport.names(tuple.get(1)), JobReport.names(tuple.get(3)));
	}

}
