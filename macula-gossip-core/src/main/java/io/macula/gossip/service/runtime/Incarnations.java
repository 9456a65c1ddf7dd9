package io.macula.gossip.service.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;

/**
 * Remembers which process a {@link NodeDownEvent} is about, for as long as the event is
 * in use. A node that restarts under its name has a new incarnation. Thread-safe.
 */
final class Incarnations {

	private final Map<NodeName, Long> up = new HashMap<>();

	private final Map<NodeDownEvent, Long> down = new WeakHashMap<>();

	synchronized void up(NodeName node, long incarnation) {
		this.up.put(node, incarnation);
	}

	synchronized void down(NodeDownEvent event) {
		Long incarnation = this.up.remove(event.getNode().name());
		if (incarnation != null) {
			this.down.put(event, incarnation);
		}
	}

	/**
	 * Return the incarnation that went down, or 0 if it is not known.
	 */
	synchronized long of(NodeDownEvent event) {
		return this.down.getOrDefault(event, 0L);
	}

}
