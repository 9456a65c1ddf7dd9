package io.macula.gossip.service.linking;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * A fixed-size description of a node's members, from which another node can tell whether
 * it needs the list. It travels as a fifth element of an empty {@link PeerList}.
 *
 * @param digest a hash of the names of the members and of the node itself
 * @param serial changes whenever a member or its address does
 */
record PeerSummary(long digest, long serial) {

	/**
	 * The message that asks for the list.
	 */
	static final AtomTerm REQUEST = AtomTerm.of("list");

	/**
	 * Return the sum of the names' 64-bit FNV-1a hashes, each mixed so that similar names
	 * do not cancel out.
	 */
	static long digest(Stream<NodeName> names) {
		return names.mapToLong((name) -> {
			long hash = 0xCBF29CE484222325L;
			for (byte value : name.value().getBytes(StandardCharsets.UTF_8)) {
				hash = (hash ^ (value & 0xFF)) * 0x100000001B3L;
			}
			hash = (hash ^ (hash >>> 32)) * 0x100000001B3L;
			return hash ^ (hash >>> 32);
		}).sum();
	}

	Term appendTo(PeerList list) {
		List<Term> elements = new ArrayList<>(((TupleTerm) list.toTerm()).elements());
		elements.add(TupleTerm.of(IntegerTerm.of(this.digest), IntegerTerm.of(this.serial)));
		return TupleTerm.of(elements.toArray(Term[]::new));
	}

	static @Nullable PeerSummary read(Term message) {
		if (message instanceof TupleTerm tuple && tuple.size() > 4 && tuple.get(4) instanceof TupleTerm summary
				&& summary.size() >= 2 && summary.get(0) instanceof IntegerTerm digest && digest.isLong()
				&& summary.get(1) instanceof IntegerTerm serial && serial.isLong()) {
			return new PeerSummary(digest.longValue(), serial.longValue());
		}
		return null;
	}

}
