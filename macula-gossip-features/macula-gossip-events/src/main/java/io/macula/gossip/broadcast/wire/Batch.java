package io.macula.gossip.broadcast.wire;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.broadcast.channel.Item;

/**
 * The items of one message. A sender numbers its items for each destination, so the
 * receiver can count the gaps.
 *
 * @param stream identifies the numbering; 0 if the sender does not number its items
 * @param confirmed the highest number that the destination has confirmed, which a
 * restarted receiver starts from
 * @param last the number up to which the sender will send nothing more
 * @param entries the items, in order
 * @param earlierAge how many milliseconds ago the sender published the last item that it
 * did not number, because the destination was not connected; or {@link #NONE}
 */
public record Batch(long stream, long confirmed, long last, List<Entry> entries, long earlierAge) {

	/**
	 * The age of no item.
	 */
	public static final long NONE = -1;

	/**
	 * How long a receiver whose queue is full waits for room for one batch.
	 */
	public static final Duration ROOM_TIMEOUT = Duration.ofSeconds(1);

	public Batch(long stream, long confirmed, long last, List<Entry> entries) {
		this(stream, confirmed, last, entries, NONE);
	}

	/**
	 * An item and its number.
	 *
	 * @param sequence the number, from 1
	 * @param item the item
	 */
	public record Entry(long sequence, Item item) {
	}

}
