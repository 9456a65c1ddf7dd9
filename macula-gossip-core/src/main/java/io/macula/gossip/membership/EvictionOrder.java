package io.macula.gossip.membership;

import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the entry to evict from a full table: the least recently seen node that is not
 * up.
 * <p>
 * A node that was up, or is being dialled, is not evicted for a name that was merely
 * announced, except that a node that was up may be evicted for a name from its own
 * address. A linked node can evict both kinds, after all others. Selection takes constant
 * time, because remote senders control how often it runs.
 */
final class EvictionOrder {

	private final Map<NodeName, MemberEntry> idle = newOrder();

	/**
	 * Nodes that were up and are not being dialled.
	 */
	private final Map<NodeName, MemberEntry> lost = newOrder();

	/**
	 * Nodes that were never up and are being dialled.
	 */
	private final Map<NodeName, MemberEntry> dialling = newOrder();

	/**
	 * Nodes that were up and are being dialled.
	 */
	private final Map<NodeName, MemberEntry> redialling = newOrder();

	/**
	 * Reposition an entry that is new, was announced or has changed.
	 */
	void update(MemberEntry entry) {
		Map<NodeName, MemberEntry> queue = queue(entry);
		if (entry.order == queue) {
			if (queue != null) {
				// The maps are in access order, so a get moves the entry to the end
				queue.get(entry.name);
				entry.source.idle.get(entry.name);
			}
			return;
		}
		remove(entry);
		entry.order = queue;
		if (queue != null) {
			queue.put(entry.name, entry);
		}
		if (queue == this.idle || queue == this.lost) {
			entry.source.idle.put(entry.name, entry);
		}
	}

	/**
	 * Return whether the entry has changed category since its last update.
	 */
	boolean isOutdated(MemberEntry entry) {
		return entry.order != queue(entry);
	}

	void remove(MemberEntry entry) {
		if (entry.order != null) {
			entry.order.remove(entry.name);
			entry.source.idle.remove(entry.name);
			entry.order = null;
		}
	}

	/**
	 * Return the next entry to evict.
	 * @param forLinked whether the slot is for a linked node
	 * @return the entry, or {@code null} if there is none
	 */
	@Nullable MemberEntry first(boolean forLinked) {
		MemberEntry first = first(this.idle);
		if (first == null && forLinked) {
			first = first(this.lost);
			first = (first != null) ? first : first(this.dialling);
			first = (first != null) ? first : first(this.redialling);
		}
		return first;
	}

	/**
	 * Return whether a node that was never up holds a slot pending its connection
	 * attempt.
	 */
	boolean hasDialling() {
		return !this.dialling.isEmpty();
	}

	private static @Nullable MemberEntry first(Map<NodeName, MemberEntry> order) {
		return order.isEmpty() ? null : order.values().iterator().next();
	}

	private @Nullable Map<NodeName, MemberEntry> queue(MemberEntry entry) {
		if (entry.isUp()) {
			return null;
		}
		if (entry.connecting) {
			return entry.lost ? this.redialling : this.dialling;
		}
		return entry.lost ? this.lost : this.idle;
	}

	private static Map<NodeName, MemberEntry> newOrder() {
		return new LinkedHashMap<>(16, 0.75f, true);
	}

}
