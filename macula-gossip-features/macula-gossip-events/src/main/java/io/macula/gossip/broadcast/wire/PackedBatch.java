package io.macula.gossip.broadcast.wire;

import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.etf.BinaryTerm;

/**
 * A {@link Batch} of encoded items with consecutive numbers.
 *
 * @param stream identifies the numbering
 * @param confirmed the highest number that the destination has confirmed
 * @param first the number of the first item
 * @param last the number up to which the sender will send nothing more
 * @param items the {@link PackedItem encoded items}, in order
 * @param earlierAge as in a {@link Batch}
 */
public record PackedBatch(long stream, long confirmed, long first, long last, List<BinaryTerm> items, long earlierAge) {

	/**
	 * Decode the items.
	 * @throws IllegalArgumentException if one is malformed
	 */
	Batch unpack() {
		List<Batch.Entry> entries = new ArrayList<>(this.items.size());
		for (BinaryTerm item : this.items) {
			entries.add(new Batch.Entry(this.first + entries.size(), PackedItem.unpack(item)));
		}
		return new Batch(this.stream, this.confirmed, this.last, entries, this.earlierAge);
	}

}
