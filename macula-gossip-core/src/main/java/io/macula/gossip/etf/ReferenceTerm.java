package io.macula.gossip.etf;

import java.util.List;

/**
 * A reference: a unique value, used for example to correlate a response with its request.
 * <p>
 * Source: ERTS User's Guide, External Term Format, NEWER_REFERENCE_EXT, NEW_REFERENCE_EXT
 * and REFERENCE_EXT.
 *
 * @param node the name of the node that created the reference
 * @param creation the incarnation of the node, 0 to 4,294,967,295
 * @param ids the numbers that make the reference unique, as an unmodifiable list of 1 to
 * {@value #MAX_IDS} values, each 0 to 4,294,967,295. They are in wire order, which
 * differs from the order that Erlang prints. OTP accepts at most 262,143 as the first
 * value.
 */
public record ReferenceTerm(AtomTerm node, long creation, List<Long> ids) implements Term {

	/**
	 * Maximum number of ids in a reference.
	 */
	public static final int MAX_IDS = 5;

	/**
	 * Create a reference.
	 * @throws IllegalArgumentException if a number is out of range, or there are too few
	 * or too many ids
	 */
	public ReferenceTerm {
		ids = List.copyOf(ids);
		if (ids.isEmpty() || ids.size() > MAX_IDS) {
			throw new IllegalArgumentException("A reference has 1 to " + MAX_IDS + " ids, not " + ids.size());
		}
		Unsigned32.check("creation of a reference", creation);
		ids.forEach((id) -> Unsigned32.check("id of a reference", id));
	}

	@Override
	public Object toJava() {
		return this;
	}

	/**
	 * Return the reference in Erlang notation, with the node name in place of the node
	 * index, which is local to the printing node.
	 */
	@Override
	public String toString() {
		return Notation.of(this);
	}

}
