package io.macula.gossip.broadcast.send;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.JoinProgress;

/**
 * Decides for how long a channel holds its items for nodes that are not connected yet,
 * and releases them. Thread-safe.
 */
final class Joining {

	private final Destinations destinations;

	private final ChannelTimer timer;

	private final AtomicBoolean polling = new AtomicBoolean();

	private final JoinProgress progress;

	private final Runnable noPeerResponded;

	private volatile boolean ended;

	private volatile boolean stopped;

	Joining(FeatureNode cluster, Destinations destinations, ChannelTimer timer, Runnable noPeerResponded) {
		this.progress = new JoinProgress(cluster);
		this.ended = cluster.isStandalone();
		this.noPeerResponded = noPeerResponded;

		this.destinations = destinations;
		this.timer = timer;
	}

	/**
	 * Return how to treat an item that is published now.
	 */
	Hold hold() {
		if (this.ended) {
			return Hold.NO;
		}
		if (this.progress.isBeforeStart()) {
			return Hold.ITEM;
		}
		if (!this.progress.cluster().service().isJoining()) {
			return Hold.NO;
		}
		return this.progress.isFindingNodes() ? Hold.ITEM_AND_RECEIPT : Hold.ITEM;
	}

	/**
	 * An item is being held.
	 */
	void held() {
		if (this.polling.compareAndSet(false, true)) {
			JoinProgress.when(this::catchUp, this.timer::schedule).whenComplete((joined, failure) -> {
				this.polling.set(false);
				release();
			});
		}
	}

	/**
	 * Serve the nodes that have connected, and return whether joining is over.
	 */
	private boolean catchUp() {
		// Ask once, and before the nodes are read: the link that ends joining may be new
		Hold hold = hold();
		List<Receipt> receipts = this.destinations.takeReceipts(hold != Hold.ITEM);
		this.destinations.connected().forEach(Outbox::send);
		receipts.forEach(Receipt::seal);
		return hold == Hold.NO;
	}

	/**
	 * Wait until the held items need be held no longer.
	 * @return {@code false} if the time was up first
	 */
	boolean await() {
		return this.progress.awaitBeforeLeaving(() -> !this.destinations.isHolding());
	}

	/**
	 * Hold nothing from now on.
	 */
	void end() {
		this.ended = true;
		release();
	}

	void start() {
		this.stopped = false;
	}

	/**
	 * Drop the held items, because the node is about to leave.
	 */
	void stop() {
		release();
		this.stopped = true;
	}

	/**
	 * An item is dropped, or was not held.
	 */
	void warnIfNoPeerResponded() {
		if (!this.stopped && !this.ended && this.progress.cluster().isAwaitingPeers()) {
			this.noPeerResponded.run();
		}
	}

	private void release() {
		if (this.destinations.isHolding()) {
			warnIfNoPeerResponded();
		}
		this.destinations.release().forEach(Receipt::seal);
		this.destinations.connected().forEach(Outbox::send);
	}

	/**
	 * What is held.
	 */
	enum Hold {

		/**
		 * Nothing: the node has had time to find the others.
		 */
		NO,

		/**
		 * The item. The node has not started or waits for silent peers, so a caller that
		 * waited for the receipt would delay start-up.
		 */
		ITEM,

		/**
		 * The item, and its receipt until its audience is found.
		 */
		ITEM_AND_RECEIPT

	}

}
