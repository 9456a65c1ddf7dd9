package io.macula.gossip.distribution.node;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Destination;

/**
 * Decides whether an attempt waits for the other node's own connection. Two nodes
 * discover each other at about the same time, and a link would otherwise cost two
 * handshakes. Every wait ends, because TCP may work in one direction only. Thread-safe.
 */
final class HeadStart {

	/** The wait of a node that should connect second. */
	static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** How often a waiting attempt is checked again. */
	static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/** The wait for pending connections of which none becomes a link. */
	private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** A newcomer to a large cluster accepts links for this long. */
	private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final Predicate<InetAddress> acceptingFrom;

	private final LongSupplier admittedAt;

	/**
	 * Create an instance.
	 * @param acceptingFrom tells whether a connection from a host is in its handshake
	 * @param admittedAt returns when a connection has last become a link
	 */
	HeadStart(Predicate<InetAddress> acceptingFrom, LongSupplier admittedAt) {
		this.acceptingFrom = acceptingFrom;
		this.admittedAt = admittedAt;
	}

	/**
	 * Decide which of two nodes connects first when attempts are queuing. A backlog
	 * usually means that many nodes have just discovered each other. Each node goes first
	 * for about half of its peers.
	 */
	static boolean connectsFirst(NodeName node, NodeName other) {
		boolean greater = node.compareTo(other) > 0;
		return greater == (((node.value().hashCode() ^ other.value().hashCode()) & 1) == 0);
	}

	/**
	 * Return whether a node may be dialling this one. It gives its name only after the
	 * TLS handshake, so any connection from its host counts. A link in clear is too cheap
	 * to wait for, and a lost link is urgent.
	 * @param since when the attempt was requested
	 */
	boolean isBeingDialled(Destination from, long since, long now) {
		long admittedAt = this.admittedAt.getAsLong();
		return from.encrypts() && !from.known() && now - since < MAX_NANOS
				&& (now - since < STALLED_NANOS || now - admittedAt < STALLED_NANOS)
				&& this.acceptingFrom.test(from.address());
	}

}
