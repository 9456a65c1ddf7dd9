package io.macula.gossip.leader;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * The one candidate that a node supports, and how many it reaches.
 *
 * @param candidate the candidate, possibly the node itself; {@code null} for none
 * @param leading whether that candidate is the leader, for nodes that do not reach it
 * @param reach the number of candidates that the node is linked with, including itself
 * @param eligible whether those are as many as its own minimum, so that it could lead
 */
record Vote(@Nullable NodeName candidate, boolean leading, long reach, boolean eligible) {

	Term toTerm() {
		return TupleTerm.of(BinaryTerm.ofUtf8((this.candidate != null) ? this.candidate.value() : ""),
				Term.of(this.leading), IntegerTerm.of(this.reach), Term.of(this.eligible));
	}

	static @Nullable Vote read(Term term) {
		if (term instanceof TupleTerm tuple && tuple.size() >= 4 && tuple.get(0) instanceof BinaryTerm candidate
				&& tuple.get(2) instanceof IntegerTerm reach && reach.isLong()) {
			String name = candidate.utf8();
			return new Vote((name != null && NodeName.isValid(name)) ? NodeName.of(name) : null,
					AtomTerm.TRUE.equals(tuple.get(1)), reach.longValue(), AtomTerm.TRUE.equals(tuple.get(3)));
		}
		return null;
	}

}
