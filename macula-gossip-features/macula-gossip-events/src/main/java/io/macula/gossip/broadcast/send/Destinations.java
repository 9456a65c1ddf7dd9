package io.macula.gossip.broadcast.send;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.wire.PackedItem;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.FeatureNode;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an {@link Outbox} for each trusted node, and queues each item in those of its
 * audience. The outbox of a node that went down is kept, so that the node learns what it
 * missed if it returns. A node that connects while this one is joining gets the
 * {@link HeldItems}. Thread-safe.
 */
final class Destinations {

	private static final int MAX_DEPARTED = 1024;

	private final FeatureNode cluster;

	private final Function<NodeName, Outbox> outboxes;

	private final boolean countsEarlierItems;

	private final Map<NodeName, Destination> connected = new LinkedHashMap<>();

	private final Map<NodeName, Destination> departed = new LinkedHashMap<>();

	/**
	 * The departed nodes that fell silent and are still members. Receipts list them as
	 * unreachable.
	 */
	private final Map<NodeName, Destination> silent = new LinkedHashMap<>();

	private final Map<Audience, Long> published = new HashMap<>();

	/**
	 * When each audience's last item was published that is not held, and that a new node
	 * has therefore missed.
	 */
	private final Map<Audience, Long> lastSentAt = new HashMap<>();

	/**
	 * When each audience's last held item was published.
	 */
	private final Map<Audience, Long> lastHeldAt = new HashMap<>();

	private final HeldItems held = new HeldItems();

	private final Runnable overflowed;

	private List<GossipNode> nodes = List.of();

	private volatile long count;

	private volatile List<GossipNode> withoutBeamNodes = List.of();

	Destinations(FeatureNode cluster, Function<NodeName, Outbox> outboxes, boolean countsEarlierItems,
			Runnable overflowed) {
		this.overflowed = overflowed;
		this.cluster = cluster;
		this.outboxes = outboxes;
		this.countsEarlierItems = countsEarlierItems;
	}

	/**
	 * Queue an item for its audience.
	 * @return the outboxes that have something to send
	 */
	synchronized List<Outbox> offer(PackedItem item, Audience audience, Receipt receipt, Joining.Hold hold) {
		boolean holdsReceipt = hold == Joining.Hold.ITEM_AND_RECEIPT;
		// Before update(), or a node that links in between is neither connecting nor
		// listed
		boolean connecting = holdsReceipt && this.cluster.service().isConnecting();
		update();
		if (hold != Joining.Hold.NO
				&& !this.held.add(item, audience, receipt, holdsReceipt && (connecting || !isConnected(audience)))) {
			this.overflowed.run();
		}
		this.published.merge(audience, 1L, Long::sum);
		this.count++;
		if (!this.countsEarlierItems) {
			((hold != Joining.Hold.NO) ? this.lastHeldAt : this.lastSentAt).put(audience, System.nanoTime());
		}
		List<Outbox> offered = new ArrayList<>();
		this.connected.forEach((node, destination) -> {
			if (audience.includes(destination.application)) {
				receipt.expect();
				if (!destination.outbox.offer(item, receipt)) {
					receipt.record(node, false);
				}
				if (destination.outbox.needsSend()) {
					offered.add(destination.outbox);
				}
			}
		});
		this.silent.keySet().removeIf((node) -> this.cluster.service().getNode(node).isEmpty());
		this.silent.forEach((node, destination) -> {
			if (audience.includes(destination.application)) {
				receipt.expect();
				receipt.record(node, false);
			}
		});
		return offered;
	}

	synchronized boolean isHolding() {
		return !this.held.isEmpty();
	}

	long count() {
		return this.count;
	}

	/**
	 * Return whether an audience has a BEAM node that is not known to lack the channel's
	 * process.
	 */
	boolean includesBeamReceiver(Audience audience) {
		List<GossipNode> current = this.cluster.service().getTrustedNodes();
		if (current == this.withoutBeamNodes) {
			return false;
		}
		List<GossipNode> beamNodes = current.stream().filter((node) -> this.cluster.isBeamNode(node.name())).toList();
		if (beamNodes.isEmpty()) {
			this.withoutBeamNodes = current;
		}
		return beamNodes.stream().anyMatch((node) -> audience.includes(node.application()) && !isFailing(node.name()));
	}

	private synchronized boolean isFailing(NodeName node) {
		Destination destination = this.connected.get(node);
		return destination != null && destination.outbox.isFailing();
	}

	/**
	 * Take the open receipts of held items, for the caller to seal.
	 * @param onlyOfFoundAudiences whether to leave those whose audience has no connected
	 * node, and all while nodes are connecting
	 */
	synchronized List<Receipt> takeReceipts(boolean onlyOfFoundAudiences) {
		// Before update(), as in offer()
		boolean connecting = onlyOfFoundAudiences && this.cluster.service().isConnecting();
		update();
		return this.held.takeReceipts((audience) -> !onlyOfFoundAudiences || (!connecting && isConnected(audience)));
	}

	/**
	 * Stop holding items.
	 * @return the receipts to seal
	 */
	synchronized List<Receipt> release() {
		if (isHolding()) {
			update();
		}
		this.held.clear();
		this.lastHeldAt.forEach((audience, time) -> this.lastSentAt.merge(audience, time, Destinations::later));
		this.lastHeldAt.clear();
		return this.held.takeReceipts((audience) -> true);
	}

	private boolean isConnected(Audience audience) {
		return this.connected.values().stream().anyMatch((destination) -> audience.includes(destination.application));
	}

	synchronized List<Outbox> connected() {
		// An application that publishes nothing is spared the warnings about untrusted
		// nodes
		if (!this.published.isEmpty()) {
			update();
		}
		return this.connected.values().stream().map((destination) -> destination.outbox).toList();
	}

	/**
	 * A node went down.
	 * @param node the node
	 * @param silent whether it became unreachable, rather than closing its link
	 */
	synchronized void down(GossipNode node, boolean silent) {
		if (this.published.isEmpty()) {
			Destination destination = new Destination(this.outboxes.apply(node.name()));
			destination.application = node.application();
			disconnect(node.name(), destination);
		}
		else {
			update();
		}
		if (!silent) {
			this.silent.remove(node.name());
		}
	}

	/**
	 * Bring the destinations in line with the trusted nodes.
	 */
	private void update() {
		List<GossipNode> current = this.cluster.service().getTrustedNodes();
		if (current == this.nodes) {
			return;
		}
		this.nodes = current;
		Map<NodeName, Destination> gone = new LinkedHashMap<>(this.connected);
		for (GossipNode node : current) {
			Destination known = gone.remove(node.name());
			if (known != null) {
				// A BEAM node publishes its application after it is up
				if (known.application == null && node.application() != null) {
					reportEarlier(node, known.outbox, Stream.of(Audience.of(node.application())));
				}
				known.application = node.application();
			}
			else if (!node.name().equals(this.cluster.service().getNodeName())) {
				connect(node);
			}
		}
		gone.forEach(this::disconnect);
	}

	private void connect(GossipNode node) {
		this.silent.remove(node.name());
		Destination destination = this.departed.remove(node.name());
		if (destination != null) {
			destination.outbox.connected(publishedFor(destination.application) - destination.publishedBefore);
			if (this.countsEarlierItems) {
				destination.outbox.repeatPosition();
			}
		}
		else {
			destination = new Destination(this.outboxes.apply(node.name()));
			destination.outbox.connected(this.countsEarlierItems
					? publishedFor(node.application()) - this.held.count(node.application()) : 0);
			this.held.offerTo(destination.outbox, node.application());
			reportEarlier(node, destination.outbox, Stream.of(Audience.ALL, Audience.of(node.application())));
		}
		destination.application = node.application();
		this.connected.put(node.name(), destination);
	}

	/**
	 * Tell a JVM node when the last item was published that it connected too late for.
	 */
	private void reportEarlier(GossipNode node, Outbox outbox, Stream<Audience> audiences) {
		audiences.filter(this.lastSentAt::containsKey)
			.map(this.lastSentAt::get)
			.reduce(Destinations::later)
			.filter((time) -> !this.cluster.isBeamNode(node.name()))
			.ifPresent(outbox::reportEarlier);
	}

	private static long later(long first, long second) {
		return (first - second > 0) ? first : second;
	}

	private void disconnect(NodeName node, Destination destination) {
		destination.publishedBefore = publishedFor(destination.application);
		this.connected.remove(node);
		this.silent.put(node, destination);
		this.departed.put(node, destination);
		if (this.departed.size() > MAX_DEPARTED) {
			NodeName oldest = this.departed.keySet().iterator().next();
			this.departed.remove(oldest);
			this.silent.remove(oldest);
		}
	}

	private long publishedFor(@Nullable String application) {
		return this.published.getOrDefault(Audience.ALL, 0L)
				+ this.published.getOrDefault(Audience.of(application), 0L);
	}

	private static final class Destination {

		private final Outbox outbox;

		private @Nullable String application;

		/**
		 * How many items there had been for its application when it went down.
		 */
		private long publishedBefore;

		Destination(Outbox outbox) {
			this.outbox = outbox;
		}

	}

}
