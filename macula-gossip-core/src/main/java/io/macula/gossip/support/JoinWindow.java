package io.macula.gossip.support;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The time after a start in which a node may not have found the others yet. Once closed,
 * it stays closed. Thread-safe.
 */
public final class JoinWindow {

	private static final int MIN_INTERVALS = 2;

	private static final int MAX_INTERVALS = 8;

	private final long interval;

	private final long peersDeadline;

	private final BooleanSupplier awaitingPeers;

	private final BooleanSupplier connecting;

	private volatile long listeningSince;

	private volatile boolean open = true;

	/**
	 * Open the window.
	 * @param interval time between two announcements
	 * @param peerTimeout how long to wait for peers that do not respond
	 * @param awaitingPeers returns whether the peers' addresses may be outdated
	 * @param connecting returns whether nodes are discovered but not up yet
	 * @param now the current time in nanoseconds
	 */
	public JoinWindow(Duration interval, Duration peerTimeout, BooleanSupplier awaitingPeers,
			BooleanSupplier connecting, long now) {
		this.interval = interval.toNanos();
		this.peersDeadline = now + peerTimeout.toNanos();
		this.awaitingPeers = awaitingPeers;
		this.connecting = connecting;
		this.listeningSince = now;
	}

	/**
	 * Return whether the node is still joining. Must also be called on each tick, because
	 * the node listens anew from the last call that found it awaiting its peers.
	 */
	public boolean isOpen(long now) {
		if (!this.open) {
			return false;
		}
		if (now - this.peersDeadline < 0 && this.awaitingPeers.getAsBoolean()) {
			this.listeningSince = now;
		}
		long intervals = (now - this.listeningSince) / this.interval;
		if (intervals >= MAX_INTERVALS || (intervals >= MIN_INTERVALS && !this.connecting.getAsBoolean())) {
			this.open = false;
		}
		return this.open;
	}

}
