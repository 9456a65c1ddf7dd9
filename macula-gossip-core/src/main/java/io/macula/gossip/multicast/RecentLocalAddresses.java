package io.macula.gossip.multicast;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The source addresses that this node used until recently, before a socket was closed or
 * an address was removed. Datagrams sent from them may still loop back. Entries expire
 * because the system reassigns addresses and ports. Thread-safe; reads do not block.
 */
final class RecentLocalAddresses {

	private static final int MAX_REMEMBERED = 32;

	private static final long RETENTION_NANOS = Duration.ofSeconds(30).toNanos();

	private final LongSupplier nanoTime;

	private volatile List<Entry> remembered = List.of();

	RecentLocalAddresses(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	synchronized void add(InetSocketAddress source) {
		long now = this.nanoTime.getAsLong();
		List<Entry> all = new ArrayList<>(this.remembered);
		all.removeIf((entry) -> now - entry.since() > RETENTION_NANOS || entry.source().equals(source));
		all.add(new Entry(source, now));
		this.remembered = List.copyOf(all.subList(Math.max(0, all.size() - MAX_REMEMBERED), all.size()));
	}

	/**
	 * Return whether a source address was recently this node's. Runs for every datagram
	 * from another node, so it does not allocate.
	 */
	boolean contains(InetSocketAddress source) {
		List<Entry> all = this.remembered;
		for (int i = 0; i < all.size(); i++) {
			Entry entry = all.get(i);
			if (entry.source().equals(source)) {
				return this.nanoTime.getAsLong() - entry.since() <= RETENTION_NANOS;
			}
		}
		return false;
	}

	private record Entry(InetSocketAddress source, long since) {

	}

}
