package io.macula.gossip.beam;

import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;

/**
 * Shortens the reason of a failed call for its message. An Ecto changeset has its errors
 * behind its data, which may also be confidential.
 */
final class Changesets {

	private static final String MODULE = "Ecto.Changeset";

	private Changesets() {
	}

	/**
	 * Replace each changeset in a reason, such as that of {@code Ecto.Multi}, with its
	 * errors.
	 */
	static Term summarize(Term reason) {
		if (reason instanceof TupleTerm tuple) {
			return new TupleTerm(tuple.elements().stream().map(Changesets::summarize).toList());
		}
		if (reason instanceof MapTerm map && Structs.moduleOf(map).equals("Ecto.InvalidChangesetError")) {
			return summarize(Structs.field(map, "changeset"));
		}
		return Structs.moduleOf(reason).equals(MODULE)
				? TupleTerm.of(AtomTerm.of(MODULE), TupleTerm.of(AtomTerm.of("errors"), ListTerm.of(errors(reason))))
				: reason;
	}

	/**
	 * Return the errors of a changeset, or a list of them, with those of their
	 * associations.
	 */
	private static List<Term> errors(Term term) {
		List<Term> errors = new ArrayList<>();
		if (term instanceof ListTerm list) {
			list.elements().forEach((element) -> errors.addAll(errors(element)));
		}
		if (term instanceof MapTerm changeset && Structs.moduleOf(term).equals(MODULE)) {
			if (Structs.field(changeset, "errors") instanceof ListTerm own) {
				errors.addAll(own.elements());
			}
			if (Structs.field(changeset, "changes") instanceof MapTerm changes) {
				changes.entries()
					.forEach((change) -> errors(change.getValue())
						.forEach((error) -> errors.add(TupleTerm.of(change.getKey(), error))));
			}
		}
		return errors;
	}

}
