package io.macula.gossip.broadcast.send;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.wire.PackedItem;
import io.macula.gossip.feature.Audience;
import org.jspecify.annotations.Nullable;

/**
 * The items that were published while this node was joining, kept for the nodes that it
 * has yet to find. Not thread-safe.
 */
final class HeldItems {

	private final List<Held> items = new ArrayList<>();

	/**
	 * The receipts that stay open, because more nodes may get their items.
	 */
	private final Map<Audience, List<Receipt>> open = new HashMap<>();

	/**
	 * How many items did not fit. They all follow those that did.
	 */
	private final Map<Audience, Long> dropped = new HashMap<>();

	private int bytes;

	boolean isEmpty() {
		return this.items.isEmpty();
	}

	/**
	 * Keep an item.
	 * @param keepOpen whether its receipt waits for {@link #takeReceipts}
	 * @return {@code false} if it does not fit
	 */
	boolean add(PackedItem item, Audience audience, Receipt receipt, boolean keepOpen) {
		if (!this.dropped.isEmpty() || this.bytes + item.size() > Channel.MAX_QUEUE_BYTES) {
			this.dropped.merge(audience, 1L, Long::sum);
			return false;
		}
		this.bytes += item.size();
		this.items.add(new Held(item, audience, receipt));
		if (keepOpen) {
			receipt.expect();
			this.open.computeIfAbsent(audience, (key) -> new ArrayList<>()).add(receipt);
		}
		return true;
	}

	/**
	 * Return how many items there were for an application, including those that did not
	 * fit.
	 */
	long count(@Nullable String application) {
		return this.items.stream().filter((held) -> held.audience().includes(application)).count()
				+ dropped(application);
	}

	/**
	 * Queue the items for a node that has connected for the first time.
	 */
	void offerTo(Outbox outbox, @Nullable String application) {
		for (Held held : this.items) {
			if (held.audience().includes(application)) {
				outbox.offer(held.item(), held.receipt().forAnotherNode());
			}
		}
		outbox.connected(dropped(application));
	}

	private long dropped(@Nullable String application) {
		return this.dropped.getOrDefault(Audience.ALL, 0L) + this.dropped.getOrDefault(Audience.of(application), 0L);
	}

	/**
	 * Remove and return the receipts that still wait for recipients, for each audience
	 * that matches. The caller must seal them, so that their futures can complete.
	 */
	List<Receipt> takeReceipts(Predicate<Audience> found) {
		List<Receipt> taken = new ArrayList<>();
		for (Audience audience : this.open.keySet().stream().filter(found).toList()) {
			taken.addAll(this.open.getOrDefault(audience, List.of()));
			this.open.remove(audience);
		}
		return taken;
	}

	void clear() {
		this.items.clear();
		this.dropped.clear();
		this.bytes = 0;
	}

	private record Held(PackedItem item, Audience audience, Receipt receipt) {
	}

}
