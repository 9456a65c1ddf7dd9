package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the events of one channel behind their sender's evictions, which have a channel
 * of their own. The first event after an eviction names its {@link Position}, and the
 * receiver waits for that. Later events queue behind the first. Thread-safe.
 */
public final class EventOrder {

	private static final String HEADER = "macula-evictions";

	private static final Duration MAX_DEFERRAL = Duration.ofSeconds(1);

	private final GossipClusterService cluster;

	private final ChannelTimer timer;

	private final Statistics statistics;

	private volatile @Nullable Evictions evictions;

	private volatile Announced announced = new Announced(0, List.of());

	EventOrder(GossipClusterService cluster, ChannelTimer timer, Statistics statistics) {
		this.timer = timer;
		this.statistics = statistics;
		this.cluster = cluster;
	}

	/**
	 * Begin to order events. An application without covered caches never calls this.
	 */
	public void follow(Evictions evictions) {
		this.evictions = evictions;
	}

	/**
	 * Send an event after the evictions that this thread owes. That is at once, unless a
	 * key depends on the result of a method in progress.
	 * @param send sends the event
	 * @param waiting takes what a caller must run before it waits for the event's outcome
	 */
	public void send(Runnable send, Consumer<Runnable> waiting) {
		Evictions evictions = this.evictions;
		if (evictions != null) {
			evictions.sendOwed();
		}
		DeferredSends deferred = (evictions != null) ? evictions.awaitingResult() : null;
		if (deferred == null) {
			send.run();
			return;
		}
		waiting.accept(deferred::release);
		// The method may be waiting for the event in a way that its future cannot see
		if (deferred.add(send) && !this.timer.schedule(() -> releaseLate(deferred), MAX_DEFERRAL.toNanos())) {
			deferred.release();
		}
	}

	private void releaseLate(DeferredSends deferred) {
		if (deferred.release()) {
			this.statistics.warn("deferred", "",
					"Sent an event before its method's cache eviction, whose key uses #result, because the method did not return within %d s. Use its arguments in the key, or publish after the method."
						.formatted(MAX_DEFERRAL.toSeconds()));
		}
	}

	/**
	 * Offer an item, with the position of the evictions if no earlier item has told it to
	 * the same nodes.
	 */
	void offer(Item item, Audience audience, Consumer<Item> outboxes) {
		Evictions evictions = this.evictions;
		if (evictions == null || evictions.count() == 0 || !audience.includes(evictions.audience().application())) {
			outboxes.accept(item);
			return;
		}
		List<GossipNode> nodes = this.cluster.getTrustedNodes();
		Announced before = this.announced;
		if (before.count() == evictions.count() && before.nodes() == nodes) {
			outboxes.accept(item);
			return;
		}
		Position position = evictions.position();
		Map<String, String> headers = new HashMap<>(item.headers());
		headers.put(HEADER, position.text());
		outboxes.accept(new Item(item.name(), item.payload(), headers));
		// Only now, or another thread's item could go first without the position
		this.announced = new Announced(position.count(), nodes);
	}

	/**
	 * Wait for the evictions that a received item follows.
	 */
	public void await(NodeName sender, Item item) {
		Evictions evictions = this.evictions;
		String position = (evictions != null) ? item.headers().get(HEADER) : null;
		if (evictions != null && position != null) {
			evictions.await(sender, Position.parse(position), System.nanoTime());
		}
	}

	void awaitOwn() {
		Evictions evictions = this.evictions;
		if (evictions != null) {
			evictions.awaitOwn();
		}
	}

	private record Announced(long count, List<GossipNode> nodes) {
	}

}
