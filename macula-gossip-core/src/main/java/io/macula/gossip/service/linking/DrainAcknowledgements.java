package io.macula.gossip.service.linking;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.NodeLink;

/**
 * Tracks which linked nodes exchange readiness, and the latest change that each has
 * acknowledged. Thread-safe.
 */
final class DrainAcknowledgements {

	private static final long NONE = -1;

	private final Map<NodeName, Long> serials = new HashMap<>();

	synchronized void linked(NodeLink link) {
		if (link.supportsReadiness()) {
			this.serials.put(link.node(), NONE);
		}
	}

	synchronized void unlinked(NodeName node) {
		this.serials.remove(node);
		notifyAll();
	}

	synchronized boolean takesReadiness(NodeName node) {
		return this.serials.containsKey(node);
	}

	synchronized List<NodeName> nodes() {
		return List.copyOf(this.serials.keySet());
	}

	synchronized void acknowledged(NodeName node, long serial) {
		this.serials.computeIfPresent(node, (name, before) -> Math.max(before, serial));
		notifyAll();
	}

	/**
	 * Wait until every node has acknowledged a change.
	 * @return the nodes that did not in time
	 */
	synchronized List<NodeName> await(long serial, Duration timeout) throws InterruptedException {
		long begun = System.nanoTime();
		while (true) {
			List<NodeName> missing = new ArrayList<>();
			for (Map.Entry<NodeName, Long> node : this.serials.entrySet()) {
				if (node.getValue() < serial) {
					missing.add(node.getKey());
				}
			}
			long left = TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - begun);
			if (missing.isEmpty() || left <= 0) {
				return missing;
			}
			TimeUnit.NANOSECONDS.timedWait(this, left);
		}
	}

}
