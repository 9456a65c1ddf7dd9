package io.macula.gossip.service.dispatch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.SerialQueue;
import org.jspecify.annotations.Nullable;

/**
 * The queue of undelivered events, with two priorities.
 * <p>
 * Up and down events have high priority. They are dropped only for nodes that came and
 * went during a long backlog, because the number of such nodes is unbounded.
 * <p>
 * Discovery and metadata events have low priority, because any host that sends datagrams
 * can cause the former, and any linked node the latter, at any rate. A node's newest
 * metadata event replaces its queued one, and discovery events over a limit are dropped.
 * <p>
 * The events of one node keep their order regardless of priority. Thread-safe.
 */
final class PriorityEventQueue implements SerialQueue.Backlog<GossipEvent> {

	private final int maxDiscovered;

	private final int longBacklog;

	private final Set<GossipEvent> highPriority = new LinkedHashSet<>();

	/**
	 * For each node, its up event in {@link #highPriority} and the events that were
	 * promoted with it.
	 */
	private final Map<NodeName, List<GossipEvent>> arrivals = new HashMap<>();

	private final Map<NodeName, Deferred> deferred = new LinkedHashMap<>();

	private int discovered;

	private int metadata;

	private long dropped;

	/**
	 * Create an empty queue.
	 * @param maxDiscovered maximum number of queued discovery events
	 * @param longBacklog the backlog from which the events of a node that came and went
	 * before delivery are dropped
	 */
	PriorityEventQueue(int maxDiscovered, int longBacklog) {
		this.maxDiscovered = maxDiscovered;
		this.longBacklog = longBacklog;
	}

	/**
	 * Add an event.
	 * @return {@code false} if it is a discovery for which there was no room
	 */
	@Override
	public synchronized boolean offer(GossipEvent event) {
		NodeName node = event.getNode().name();
		switch (event.getKind()) {
			case DISCOVERED -> {
				if (this.discovered >= this.maxDiscovered) {
					this.dropped++;
					return false;
				}
				Deferred waiting = this.deferred.computeIfAbsent(node, (name) -> new Deferred());
				this.discovered += (waiting.discovery == null) ? 1 : 0;
				waiting.discovery = event;
			}
			case METADATA -> {
				Deferred waiting = this.deferred.computeIfAbsent(node, (name) -> new Deferred());
				this.metadata += (waiting.metadata == null) ? 1 : 0;
				waiting.metadata = event;
			}
			case UP -> {
				List<GossipEvent> arrival = promote(node);
				arrival.add(event);
				this.highPriority.add(event);
				this.arrivals.put(node, arrival);
			}
			case DOWN -> {
				List<GossipEvent> arrival = this.arrivals.remove(node);
				List<GossipEvent> since = promote(node);
				if (arrival != null && this.highPriority.size() >= this.longBacklog) {
					arrival.addAll(since);
					this.dropped += arrival.stream().filter(this.highPriority::remove).count() + 1;
				}
				else {
					this.highPriority.add(event);
				}
			}
		}
		return true;
	}

	/**
	 * Take the next event to be delivered.
	 * @return the event, or {@code null} if there is none
	 */
	@Override
	public synchronized @Nullable GossipEvent poll() {
		if (this.highPriority.isEmpty() && !this.deferred.isEmpty()) {
			promote(this.deferred.keySet().iterator().next());
		}
		if (this.highPriority.isEmpty()) {
			return null;
		}
		GossipEvent next = this.highPriority.iterator().next();
		this.highPriority.remove(next);
		if (next.getKind() == GossipEvent.Kind.UP) {
			this.arrivals.remove(next.getNode().name());
		}
		return next;
	}

	@Override
	public synchronized int size() {
		return this.highPriority.size() + this.discovered + this.metadata;
	}

	synchronized long dropped() {
		return this.dropped;
	}

	/**
	 * Promote a node's deferred events to high priority.
	 * @return the promoted events
	 */
	private List<GossipEvent> promote(NodeName node) {
		List<GossipEvent> promoted = new ArrayList<>();
		Deferred waiting = this.deferred.remove(node);
		if (waiting != null && waiting.discovery != null) {
			this.discovered--;
			promoted.add(waiting.discovery);
		}
		if (waiting != null && waiting.metadata != null) {
			this.metadata--;
			promoted.add(waiting.metadata);
		}
		this.highPriority.addAll(promoted);
		return promoted;
	}

	/**
	 * The low-priority events of one node.
	 */
	private static final class Deferred {

		private @Nullable GossipEvent discovery;

		private @Nullable GossipEvent metadata;

	}

}
