package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.support.ServiceInternals;

/**
 * Decides for how long a channel holds its items for nodes that are not connected yet,
 * and releases them. Thread-safe.
 */
final class Joining {

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/**
	 * Below the 30 s that Kubernetes allows for a shutdown.
	 */
	private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

	private final GossipClusterService cluster;

	private final Destinations destinations;

	private final ChannelTimer timer;

	private final AtomicBoolean polling = new AtomicBoolean();

	private final ServiceInternals internals;

	private final Runnable noPeerResponded;

	private volatile boolean ended;

	private volatile boolean stopped;

	Joining(GossipClusterService cluster, Destinations destinations, ChannelTimer timer, Runnable noPeerResponded) {
		this.internals = ServiceInternals.of(cluster);
		this.noPeerResponded = noPeerResponded;
		this.cluster = cluster;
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
		// In this order, because the node may start in between
		boolean beforeStart = this.cluster.isAutoStartup() && !this.cluster.isRunning()
				&& this.cluster.getStatus().lifecycle() == GossipStatus.Lifecycle.NOT_STARTED;
		if (beforeStart) {
			return Hold.ITEM;
		}
		if (!this.cluster.isJoining()) {
			return Hold.NO;
		}
		return this.internals.isFindingNodes() ? Hold.ITEM_AND_RECEIPT : Hold.ITEM;
	}

	/**
	 * An item is being held.
	 */
	void held() {
		if (this.polling.compareAndSet(false, true)) {
			poll();
		}
	}

	private void poll() {
		this.destinations.connected().forEach(Outbox::send);
		if (hold() != Hold.NO && this.timer.schedule(this::poll, POLL_NANOS)) {
			this.destinations.takeReceipts(hold() == Hold.ITEM_AND_RECEIPT).forEach(Receipt::seal);
			return;
		}
		this.polling.set(false);
		release();
	}

	/**
	 * Wait until the held items need be held no longer.
	 * @return {@code false} if the time was up first
	 */
	boolean await() {
		long deadline = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
		while (this.destinations.isHolding() && this.internals.isFindingNodes()) {
			if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
				return false;
			}
			LockSupport.parkNanos(POLL_NANOS);
		}
		return true;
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
		if (!this.stopped && !this.ended && this.internals.isAwaitingPeers()) {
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
