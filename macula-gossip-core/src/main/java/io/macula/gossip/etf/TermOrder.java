package io.macula.gossip.etf;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * A total order of all terms in which only equal terms compare as equal. Types come in
 * Erlang's order, integers before floats as among the keys of its maps; the order of
 * identifiers and functions is our own.
 */
final class TermOrder implements Comparator<Term> {

	static final TermOrder INSTANCE = new TermOrder();

	private TermOrder() {
	}

	@Override
	public int compare(Term one, Term other) {
		if (one.getClass() != other.getClass()) {
			return Integer.compare(Rare.TYPES.indexOf(one.getClass()), Rare.TYPES.indexOf(other.getClass()));
		}
		if (one instanceof AtomTerm atom) {
			return atom.name().compareTo(((AtomTerm) other).name());
		}
		if (one instanceof BinaryTerm binary) {
			return binary.compareBytes((BinaryTerm) other);
		}
		if (one instanceof IntegerTerm integer) {
			return integer.compareTo((IntegerTerm) other);
		}
		if (one instanceof FloatTerm number) {
			return Double.compare(number.value(), ((FloatTerm) other).value());
		}
		if (one instanceof TupleTerm tuple) {
			return compareSized(tuple.elements(), ((TupleTerm) other).elements());
		}
		if (one instanceof ListTerm list) {
			return compareLists(list, (ListTerm) other);
		}
		if (one instanceof MapTerm map) {
			return compareMaps(map, (MapTerm) other);
		}
		return compareRare(one, other);
	}

	private int compareRare(Term one, Term other) {
		if (one instanceof BitStringTerm bits) {
			int byBytes = Arrays.compareUnsigned(bits.sharedBytes(), ((BitStringTerm) other).sharedBytes());
			return (byBytes != 0) ? byBytes : Integer.compare(bits.lastBits(), ((BitStringTerm) other).lastBits());
		}
		if (one instanceof PidTerm pid) {
			return Rare.PIDS.compare(pid, (PidTerm) other);
		}
		if (one instanceof PortTerm port) {
			return Rare.PORTS.compare(port, (PortTerm) other);
		}
		if (one instanceof ReferenceTerm reference) {
			return Rare.REFERENCES.compare(reference, (ReferenceTerm) other);
		}
		if (one instanceof ExportTerm export) {
			return Rare.EXPORTS.compare(export, (ExportTerm) other);
		}
		return Arrays.compareUnsigned(((FunctionTerm) one).sharedBytes(), ((FunctionTerm) other).sharedBytes());
	}

	private int compareSized(List<Term> one, List<Term> other) {
		int bySize = Integer.compare(one.size(), other.size());
		for (int index = 0; bySize == 0 && index < one.size(); index++) {
			int byElement = compare(one.get(index), other.get(index));
			if (byElement != 0) {
				return byElement;
			}
		}
		return bySize;
	}

	private int compareLists(ListTerm one, ListTerm other) {
		int byElements = compareSized(one.elements(), other.elements());
		if (byElements != 0) {
			return byElements;
		}
		Term tail = one.tail();
		Term otherTail = other.tail();
		if (tail == null || otherTail == null) {
			return Boolean.compare(tail != null, otherTail != null);
		}
		return compare(tail, otherTail);
	}

	private int compareMaps(MapTerm one, MapTerm other) {
		int bySize = Integer.compare(one.size(), other.size());
		Iterator<Map.Entry<Term, Term>> others = other.sorted().entrySet().iterator();
		Iterator<Map.Entry<Term, Term>> ours = one.sorted().entrySet().iterator();
		while (bySize == 0 && ours.hasNext()) {
			Map.Entry<Term, Term> entry = ours.next();
			Map.Entry<Term, Term> otherEntry = others.next();
			int byKey = compare(entry.getKey(), otherEntry.getKey());
			int byPair = (byKey != 0) ? byKey : compare(entry.getValue(), otherEntry.getValue());
			if (byPair != 0) {
				return byPair;
			}
		}
		return bySize;
	}

	private static int compareIds(List<Long> one, List<Long> other) {
		return Arrays.compare(one.stream().mapToLong(Long::longValue).toArray(),
				other.stream().mapToLong(Long::longValue).toArray());
	}

	/**
	 * What the keys of most maps do not need, and start-up therefore does not load.
	 */
	private static final class Rare {

		private static final List<Class<?>> TYPES = List.of(IntegerTerm.class, FloatTerm.class, AtomTerm.class,
				ReferenceTerm.class, FunctionTerm.class, ExportTerm.class, PortTerm.class, PidTerm.class,
				TupleTerm.class, MapTerm.class, ListTerm.class, BinaryTerm.class, BitStringTerm.class);

		private static final Comparator<AtomTerm> ATOMS = Comparator.comparing(AtomTerm::name);

		private static final Comparator<PidTerm> PIDS = Comparator.comparing(PidTerm::node, ATOMS)
			.thenComparingLong(PidTerm::id)
			.thenComparingLong(PidTerm::serial)
			.thenComparingLong(PidTerm::creation);

		private static final Comparator<PortTerm> PORTS = Comparator.comparing(PortTerm::node, ATOMS)
			.thenComparingLong(PortTerm::id)
			.thenComparingLong(PortTerm::creation);

		private static final Comparator<ReferenceTerm> REFERENCES = Comparator.comparing(ReferenceTerm::node, ATOMS)
			.thenComparingLong(ReferenceTerm::creation)
			.thenComparing(ReferenceTerm::ids, TermOrder::compareIds);

		private static final Comparator<ExportTerm> EXPORTS = Comparator.comparing(ExportTerm::module, ATOMS)
			.thenComparing(ExportTerm::function, ATOMS)
			.thenComparingInt(ExportTerm::arity);

	}

}
