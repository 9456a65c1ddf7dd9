package io.macula.gossip.leader.election;

import java.util.Objects;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Claim} that names the one candidate that the node votes for. It
 * also tells the others whether the node could lead itself.
 *
 * @param candidate the candidate, possibly the node itself; {@code null} for none
 * @param leading whether that candidate is the leader, for nodes that do not reach it
 * @param reach the number of candidates that the node is linked with, including itself
 * @param eligible whether those are as many as its own minimum, so that it could lead
 * @param environment the environment that the node works for: its own, or else its
 * candidate's; empty for none
 * @param holders how many candidates in its reach hold calls or may be cut off; 0 from
 * the baseline
 */
record Vote(@Nullable NodeName candidate, boolean leading, long reach, boolean eligible, String environment,
		long holders) {

	/**
	 * Return whether this vote concerns the election of an environment. A node without an
	 * environment is linked with all of them, and votes in one.
	 */
	boolean concerns(String environment) {
		return environment.isEmpty() || this.environment.isEmpty() || this.environment.equals(environment);
	}

	/**
	 * Return the leader that this vote reports, or {@code null}.
	 */
	@Nullable NodeName leader() {
		return this.leading ? this.candidate : null;
	}

	/**
	 * Return whether the voter has changed as a candidate since an earlier vote. Every
	 * node's own vote depends on that.
	 */
	boolean differsForAll(Vote before, NodeName voter) {
		return this.eligible != before.eligible || !this.environment.equals(before.environment)
				|| voter.equals(this.candidate) != voter.equals(before.candidate);
	}

	Term toTerm() {
		return TupleTerm.of(BinaryTerm.ofUtf8((this.candidate != null) ? this.candidate.value() : ""),
				Term.of(this.leading), IntegerTerm.of(this.reach), Term.of(this.eligible),
				BinaryTerm.ofUtf8(this.environment), IntegerTerm.of(this.holders));
	}

	static @Nullable Vote read(Term term) {
		if (term instanceof TupleTerm tuple && tuple.size() >= 5 && tuple.get(0) instanceof BinaryTerm candidate
				&& tuple.get(2) instanceof IntegerTerm reach && reach.isLong()
				&& tuple.get(4) instanceof BinaryTerm environment) {
			String name = candidate.utf8();
			return new Vote((name != null && NodeName.isValid(name)) ? NodeName.of(name) : null,
					AtomTerm.TRUE.equals(tuple.get(1)), reach.longValue(), AtomTerm.TRUE.equals(tuple.get(3)),
					Objects.toString(environment.utf8(), ""),
					(tuple.size() > 5 && tuple.get(5) instanceof IntegerTerm count && count.isLong())
							? count.longValue() : 0);
		}
		return null;
	}

}
