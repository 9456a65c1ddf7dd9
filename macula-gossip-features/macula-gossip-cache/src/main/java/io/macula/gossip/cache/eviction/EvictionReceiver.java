package io.macula.gossip.cache.eviction;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.receive.Receiver;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.coverage.CacheFinder;
import io.macula.gossip.cache.digest.ValueDigest;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.cache.Cache;

/**
 * Passes the evictions of other instances to the {@link EvictionQueues}. Whenever some
 * may have been lost, all caches are cleared. Used by the channel's thread, except for
 * {@link #clearAll}.
 */
final class EvictionReceiver implements Receiver.Positioned {

	private static final Log logger = LogFactory.getLog(ClusterCaches.class);

	/**
	 * The last item of an instance that stops normally. An item's name is otherwise that
	 * of a cache, and an empty payload clears it.
	 */
	private static final Item STOPPING = new Item("", new byte[0]);

	private final Broadcast broadcast;

	private final CacheFinder caches;

	private final EvictionQueues queues;

	private final EvictionProgress progress;

	private final OrderedEvictions order;

	/** The instances whose last item was {@link #STOPPING}. */
	private final Set<NodeName> stopping = new HashSet<>();

	/** The instances that have sent an item since they connected. */
	private final Set<NodeName> senders = new HashSet<>();

	EvictionReceiver(Broadcast broadcast, CacheFinder caches, EvictionQueues queues, EvictionProgress progress,
			OrderedEvictions order) {
		this.broadcast = broadcast;
		this.caches = caches;
		this.queues = queues;
		this.progress = progress;
		this.order = order;
	}

	@Override
	public void received(NodeName sender, Item item) {
		if (item.name().equals(STOPPING.name())) {
			this.stopping.add(sender);
			return;
		}
		this.stopping.remove(sender);
		this.senders.add(sender);
		String digest = item.headers().get(EvictionSender.DIGEST);
		this.queues.add(this.caches.find(item.name()::equals), item.payload(),
				(digest != null && digest.length() == ValueDigest.LENGTH) ? digest : null);
	}

	@Override
	public void missed(NodeName sender, long count) {
		clearAll(this.senders.contains(sender) ? "%d evictions from %s were missed".formatted(count, sender)
				: "%s made changes before it connected to this instance. That is normal when an instance joins."
					.formatted(sender));
	}

	@Override
	public void mayHaveMissed(NodeName sender) {
		clearAll("%s may have made changes that did not arrive".formatted(sender));
	}

	@Override
	public void disconnected(GossipNode node) {
		this.senders.remove(node.name());
		if (!this.stopping.remove(node.name()) && this.order.audience().includes(node.application())) {
			clearAll("the link to %s was lost".formatted(node.name()));
		}
		this.progress.disconnected(node.name());
	}

	@Override
	public void reached(NodeName sender, long stream, long count) {
		this.progress.reached(sender, stream, count);
	}

	@Override
	public void stopping() {
		this.broadcast.send(STOPPING, this.order.audience());
	}

	@Override
	public void awaitIdle(long deadline) throws InterruptedException {
		this.queues.awaitIdle(deadline);
	}

	void clearAll(String reason) {
		List<Cache> all = this.caches.find((name) -> true);
		this.queues.add(all, EvictionQueues.ALL, null);
		if (!all.isEmpty()) {
			logger.info("Cleared the caches %s, because %s"
				.formatted(all.stream().map(Cache::getName).sorted().toList(), reason));
		}
	}

}
