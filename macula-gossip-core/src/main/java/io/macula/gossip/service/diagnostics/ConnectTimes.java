package io.macula.gossip.service.diagnostics;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.LinkStatistics;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.LinkLayer;
import org.jspecify.annotations.Nullable;

/**
 * Counts and times outgoing connection attempts, and counts dropped incoming handshakes.
 * Thread-safe.
 */
public final class ConnectTimes {

	/**
	 * Maximum number of connection attempts whose start time is kept. Further attempts
	 * are not timed. Each node has at most one entry, so the limit normally matters only
	 * if attempts end without reporting their outcome.
	 */
	private static final int MAX_PENDING = 10_000;

	private final Map<NodeName, Long> pending = new ConcurrentHashMap<>();

	private final LongAdder succeeded = new LongAdder();

	private final LongAdder failed = new LongAdder();

	private final LongAdder nanos = new LongAdder();

	private final Map<ConnectRefusal, LongAdder> refused = new ConcurrentHashMap<>();

	/**
	 * The links of the latest session, whose count is included until the next session
	 * replaces them.
	 */
	private @Nullable LinkLayer last;

	private long droppedBefore;

	/**
	 * Start counting for a new session, keeping the totals of earlier ones.
	 */
	public synchronized void attach(LinkLayer links) {
		this.droppedBefore = droppedHandshakes();
		this.last = links;
	}

	private synchronized long droppedHandshakes() {
		LinkLayer last = this.last;
		return this.droppedBefore + ((last != null) ? last.droppedHandshakes() : 0);
	}

	public void begin(NodeName node) {
		if (this.pending.size() < MAX_PENDING) {
			this.pending.put(node, System.nanoTime());
		}
	}

	/**
	 * Record that a link is established. It is not counted unless this node was dialling.
	 */
	public void linked(NodeName node) {
		Long startedAt = this.pending.remove(node);
		if (startedAt != null) {
			this.succeeded.increment();
			this.nanos.add(System.nanoTime() - startedAt);
		}
	}

	public void failed(NodeName node) {
		if (this.pending.remove(node) != null) {
			this.failed.increment();
		}
	}

	/**
	 * Record that an attempt was refused before dialling.
	 */
	public void refused(NodeName node, ConnectRefusal reason) {
		this.pending.remove(node);
		this.refused.computeIfAbsent(reason, (key) -> new LongAdder()).increment();
	}

	/**
	 * Discard the pending attempts when a session ends.
	 */
	public void clear() {
		this.pending.clear();
	}

	public LinkStatistics statistics() {
		Map<ConnectRefusal, Long> refused = new EnumMap<>(ConnectRefusal.class);
		this.refused.forEach((reason, count) -> refused.put(reason, count.sum()));
		return new LinkStatistics(this.succeeded.sum(), this.failed.sum(), Duration.ofNanos(this.nanos.sum()), refused,
				droppedHandshakes());
	}

}
