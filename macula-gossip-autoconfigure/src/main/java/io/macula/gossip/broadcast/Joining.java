package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipStatus;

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

	private volatile boolean ended;

	Joining(GossipClusterService cluster, Destinations destinations, ChannelTimer timer) {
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
		return this.cluster.isJoining() ? Hold.ITEM_AND_RECEIPT : Hold.NO;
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
			this.destinations.takeReceiptsOfFoundAudiences().forEach(Receipt::seal);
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
		while (this.destinations.isHolding() && this.cluster.isJoining()) {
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

	void release() {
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
		 * The item. The node has not started, so a caller that waited for the receipt
		 * could keep it from starting.
		 */
		ITEM,

		/**
		 * The item, and its receipt until its audience is found.
		 */
		ITEM_AND_RECEIPT

	}

}
