package io.macula.gossip.broadcast.send;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelPolicy;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.broadcast.wire.PackedItem;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.FeatureNode;

import org.springframework.context.ApplicationEvent;

/**
 * The sending half of a channel. It gives each item to the {@link Outbox} of every node
 * in its audience, and holds it for further nodes while this one is joining. Thread-safe.
 */
public final class ChannelSender {

	private final Channel channel;

	private final Statistics statistics;

	private final Destinations destinations;

	private final Joining joining;

	/**
	 * The numbering that all destinations share, if the channel counts earlier items.
	 */
	private final long stream = Outbox.newStream();

	public ChannelSender(FeatureNode cluster, Channel channel, ChannelPolicy policy, BatchFormat format,
			ChannelTimer timer, Statistics statistics) {
		this.channel = channel;
		this.statistics = statistics;
		BatchSender sender = new BatchSender(cluster, channel.process(), format);
		boolean counts = policy.has(ChannelPolicy.Option.COUNTS_EARLIER_ITEMS);
		this.destinations = new Destinations(cluster, (node) -> new Outbox(node, counts ? this.stream : Outbox
			.newStream(), sender, timer, System::nanoTime), counts, () -> statistics.warn("early", "",
					"Too much was published on the channel '%s' while this node is joining. Nodes that connect later miss the rest, and are told so. Wait for a future every few hundred events."
						.formatted(channel.label())));
		this.joining = new Joining(cluster, this.destinations, timer, () -> statistics.warn("unjoined", "",
				"This node's %s reached no other node, because none of its peers has responded. Check macula.gossip.peers. If this node may run alone, list it there too."
					.formatted(policy.items())));
	}

	/**
	 * Send an item, without blocking.
	 * @return completes when each node has queued the item or counts as unreachable
	 */
	public CompletableFuture<Receipt> send(Item item, Audience audience) {
		Receipt receipt = new Receipt(this.statistics);
		Joining.Hold hold = this.joining.hold();
		this.destinations.offer(PackedItem.of(item), audience, receipt, hold).forEach(Outbox::send);
		if (hold != Joining.Hold.NO) {
			this.joining.held();
		}
		else {
			this.joining.warnIfNoPeerResponded();
		}
		return receipt.seal();
	}

	/**
	 * Ask the other nodes to confirm what was sent. Does not block.
	 */
	public void confirmSoon() {
		this.destinations.connected().forEach(Outbox::confirmSoon);
	}

	/**
	 * A node that joined before its channel was open learns what it missed once it is
	 * ready.
	 */
	public void membershipChanged(ApplicationEvent event) {
		if (event instanceof NodeUpEvent || event instanceof NodeMetadataEvent || event instanceof NodeReadinessEvent) {
			this.destinations.connected().forEach(Outbox::send);
		}
		else if (event instanceof NodeDownEvent down) {
			this.destinations.down(down.getNode(), down.getReason() == NodeDownReason.UNRESPONSIVE);
		}
	}

	public boolean includesBeamReceiver(Audience audience) {
		return this.destinations.includesBeamReceiver(audience);
	}

	public long stream() {
		return this.stream;
	}

	/**
	 * Return how many items have been sent.
	 */
	public long count() {
		return this.destinations.count();
	}

	public void start() {
		this.joining.start();
	}

	/**
	 * Wait until the held items have found their nodes, because this one is about to
	 * leave.
	 */
	public void finishJoining() {
		if (!this.joining.await()) {
			this.statistics.warn("unjoined", "",
					"Leaving before this node has found the others; what it published on the channel '%s' may be lost."
						.formatted(this.channel.label()));
		}
		this.joining.stop();
	}

	/**
	 * Hold no items from now on.
	 */
	public void endJoining() {
		this.joining.end();
	}

	/**
	 * Wait until every item has an outcome.
	 * @param deadline when to give up, as a {@link System#nanoTime()}
	 */
	public void flush(long deadline) throws InterruptedException {
		for (Outbox outbox : this.destinations.connected()) {
			if (!outbox.awaitEmpty(deadline)) {
				this.statistics.warn("unsent", outbox.node().value(),
						"Leaving although %s has not confirmed this node's last items on the channel '%s'; they may be lost."
							.formatted(outbox.node(), this.channel.label()));
			}
		}
	}

}
