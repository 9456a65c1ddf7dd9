package io.macula.gossip.broadcast.order;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.feature.Audience;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the events of one channel behind their sender's evictions, which have a channel
 * of their own. The first event after an eviction names its {@link Position}, and the
 * receiver waits for that. Later events queue behind the first. Thread-safe.
 */
public final class EventOrder {

	private static final String HEADER = "macula-evictions";

	private final GossipClusterService cluster;

	private final SendQueue queue;

	private final LongSupplier arrival;

	private volatile @Nullable Evictions evictions;

	private volatile Announced announced = new Announced(0, List.of());

	public EventOrder(GossipClusterService cluster, ChannelTimer timer, Statistics statistics, LongSupplier arrival) {
		this.queue = new SendQueue(timer, statistics);
		this.arrival = arrival;
		this.cluster = cluster;
	}

	/**
	 * Make this channel's events wait for the given evictions. An application without
	 * covered caches never calls this.
	 */
	public void follow(Evictions evictions) {
		this.evictions = evictions;
	}

	/**
	 * Send an event after the evictions that this thread owes. That is at once, unless a
	 * key depends on the result of a method in progress, or an earlier event still waits
	 * for such a method.
	 * @param item the event
	 * @param send sends the event
	 * @param waiting takes the action that releases a deferred event, which a caller must
	 * run before it waits for the outcome
	 * @param combined whether the event's future has a dependent, such as that of
	 * {@code allOf}, which would not run that action
	 */
	public void send(Item item, Runnable send, Consumer<Runnable> waiting, BooleanSupplier combined) {
		Evictions evictions = this.evictions;
		if (evictions != null) {
			evictions.sendOwed();
		}
		DeferredSends deferred = (evictions != null) ? evictions.awaitingResult() : null;
		if (deferred != null) {
			waiting.accept(deferred::release);
		}
		this.queue.add(item, send, deferred, combined);
	}

	/**
	 * Send the deferred events, because the node is about to leave.
	 */
	public void flush() {
		this.queue.flush();
	}

	/**
	 * Pass an item to the outboxes. It gets the position of the evictions as a header,
	 * unless an earlier item has carried that position to the same nodes.
	 */
	public <T> T offer(Item item, Audience audience, Function<Item, T> outboxes) {
		Evictions evictions = this.evictions;
		if (evictions == null || evictions.count() == 0 || !audience.includes(evictions.audience().application())) {
			return outboxes.apply(item);
		}
		List<GossipNode> nodes = this.cluster.getTrustedNodes();
		Announced before = this.announced;
		if (before.count() == evictions.count() && before.nodes() == nodes) {
			return outboxes.apply(item);
		}
		Position position = evictions.position();
		Map<String, String> headers = new HashMap<>(item.headers());
		headers.put(HEADER, position.text());
		T result = outboxes.apply(new Item(item.name(), item.payload(), headers));
		// Only now, or another thread's item could go first without the position
		this.announced = new Announced(position.count(), nodes);
		return result;
	}

	/**
	 * Wait for the evictions that a received item follows. Called by the {@code Receiver}
	 * while it handles that item.
	 */
	public void await(NodeName sender, Item item) {
		Evictions evictions = this.evictions;
		String position = (evictions != null) ? item.headers().get(HEADER) : null;
		if (evictions != null && position != null) {
			evictions.await(sender, Position.parse(position), this.arrival.getAsLong());
		}
	}

	private record Announced(long count, List<GossipNode> nodes) {
	}

}
