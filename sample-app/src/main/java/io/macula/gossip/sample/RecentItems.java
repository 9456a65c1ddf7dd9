package io.macula.gossip.sample;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The last ten items, newest first. Thread-safe.
 *
 * @param <T> the item type
 */
final class RecentItems<T> {

	private static final int CAPACITY = 10;

	private final Deque<T> items = new ArrayDeque<>();

	synchronized void add(T item) {
		this.items.addFirst(item);
		if (this.items.size() > CAPACITY) {
			this.items.removeLast();
		}
	}

	synchronized List<T> toList() {
		return List.copyOf(this.items);
	}

}
