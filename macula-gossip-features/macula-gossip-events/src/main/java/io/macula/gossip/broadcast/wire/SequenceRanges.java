package io.macula.gossip.broadcast.wire;

import java.util.ArrayDeque;
import java.util.Deque;

import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;

/**
 * The numbers of the items that a receiver has queued, as ascending ranges. Only the
 * latest ranges are kept, so the sender may take a delivered item for lost, but never the
 * reverse. Not thread-safe.
 */
public final class SequenceRanges {

	private static final int MAX_RANGES = 64;

	private final Deque<Range> ranges = new ArrayDeque<>(1);

	/**
	 * Read a list of <code>{First, Last}</code>, ignoring other elements.
	 */
	static SequenceRanges of(ListTerm list) {
		SequenceRanges result = new SequenceRanges();
		for (Term element : list.elements()) {
			if (element instanceof TupleTerm range && range.size() == 2) {
				result.add(BatchFormat.number(range.get(0)), BatchFormat.number(range.get(1)));
			}
		}
		return result;
	}

	public void add(long first, long last) {
		Range latest = this.ranges.peekLast();
		if (latest != null && latest.last == first - 1) {
			latest.last = last;
			return;
		}
		this.ranges.add(new Range(first, last));
		if (this.ranges.size() > MAX_RANGES) {
			this.ranges.remove();
		}
	}

	/**
	 * Forget the ranges whose confirmation has reached the sender.
	 */
	public void removeUpTo(long confirmed) {
		while (!this.ranges.isEmpty() && this.ranges.element().last <= confirmed) {
			this.ranges.remove();
		}
	}

	public boolean contains(long sequence) {
		for (Range range : this.ranges) {
			if (sequence >= range.first && sequence <= range.last) {
				return true;
			}
		}
		return false;
	}

	public ListTerm toTerm() {
		return ListTerm.of(this.ranges.stream()
			.<Term>map((range) -> TupleTerm.of(IntegerTerm.of(range.first), IntegerTerm.of(range.last)))
			.toList());
	}

	private static final class Range {

		private final long first;

		private long last;

		Range(long first, long last) {
			this.first = first;
			this.last = last;
		}

	}

}
