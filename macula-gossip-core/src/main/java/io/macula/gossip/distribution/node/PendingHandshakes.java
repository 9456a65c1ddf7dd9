package io.macula.gossip.distribution.node;

import java.net.InetAddress;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import io.macula.gossip.net.HostCounts;
import io.macula.gossip.net.Networks;
import io.macula.gossip.net.QuietClose;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of incoming connections whose handshake is not complete, and evicts
 * old ones so that idle connections cannot lock other nodes out.
 * <p>
 * One source, which is an IPv4 address or an IPv6 /64 network, holds at most half of the
 * permits. One IPv6 address holds at most half of its network's quota. A new handshake
 * has a short grace period, so that a flood does not cost a thread per connection.
 * <p>
 * When no permit is available, a new connection evicts one whose grace period is over.
 * The candidates are those of its own address if that has used its quota, otherwise those
 * of its network if that has, otherwise all. The victim is the oldest candidate of the
 * address that holds the most permits. If all permits are taken and all are in their
 * grace period, the source with the most gives one up to a source that holds at least two
 * fewer.
 * <p>
 * Thread-safe and non-blocking.
 */
final class PendingHandshakes {

	/**
	 * How long a new handshake is protected from eviction: a few LAN round trips.
	 */
	private static final long GRACE_PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final Map<Socket, Permit> permits = new LinkedHashMap<>();

	private final HostCounts counts = new HostCounts();

	private final int capacity;

	private final LongSupplier clock;

	private final LongAdder dropped = new LongAdder();

	/**
	 * Create an instance.
	 * @param capacity the number of permits, at least 1
	 * @param clock a monotonic clock, in nanoseconds
	 */
	PendingHandshakes(int capacity, LongSupplier clock) {
		this.capacity = capacity;
		this.clock = clock;
	}

	/**
	 * Acquire a permit for a connection, evicting and closing another one if necessary.
	 * @param socket the connection
	 * @return whether it got a permit
	 */
	boolean tryAcquire(Socket socket) {
		Socket evicted = null;
		synchronized (this) {
			InetAddress address = socket.getInetAddress();
			InetAddress network = Networks.of(address);
			int half = (this.capacity + 1) / 2;
			if (!address.equals(network) && this.counts.ofAddress(address) >= (half + 1) / 2) {
				evicted = findEvictable((permit) -> permit.address.equals(address));
			}
			else if (this.counts.ofNetwork(address) >= half) {
				evicted = findEvictable((permit) -> Networks.of(permit.address).equals(network));
			}
			else if (this.permits.size() >= this.capacity) {
				evicted = findEvictable((permit) -> true);
				evicted = (evicted != null) ? evicted : findOverQuota(this.counts.ofNetwork(address) + 1);
			}
			else {
				put(socket, address);
				return true;
			}
			if (evicted != null) {
				remove(evicted);
				put(socket, address);
			}
		}
		this.dropped.increment();
		if (evicted != null) {
			QuietClose.close(evicted);
		}
		return evicted != null;
	}

	synchronized boolean hasAnyFrom(InetAddress address) {
		return this.counts.ofAddress(address) > 0;
	}

	/**
	 * Return how many connections were refused or evicted.
	 */
	long dropped() {
		return this.dropped.sum();
	}

	/**
	 * Release a connection's permit. It can no longer be evicted afterwards.
	 * @param socket the connection
	 * @return whether it still held the permit
	 */
	synchronized boolean release(Socket socket) {
		return remove(socket);
	}

	/**
	 * Close all pending connections.
	 */
	void close() {
		List<Socket> all;
		synchronized (this) {
			all = List.copyOf(this.permits.keySet());
		}
		all.forEach(QuietClose::close);
	}

	private void put(Socket socket, InetAddress address) {
		this.permits.put(socket, new Permit(address, this.clock.getAsLong()));
		this.counts.increment(address);
	}

	private boolean remove(Socket socket) {
		Permit permit = this.permits.remove(socket);
		if (permit == null) {
			return false;
		}
		this.counts.decrement(permit.address);
		return true;
	}

	/**
	 * Return the connection to evict: the oldest of the address that holds the most
	 * permits, or {@code null} if all candidates are in their grace period.
	 */
	private @Nullable Socket findEvictable(Predicate<Permit> scope) {
		long now = this.clock.getAsLong();
		Socket found = null;
		int most = 0;
		// From the oldest to the newest
		for (Map.Entry<Socket, Permit> next : this.permits.entrySet()) {
			Permit permit = next.getValue();
			if (now - permit.since < GRACE_PERIOD_NANOS) {
				break;
			}
			int held = this.counts.ofAddress(permit.address);
			if (held > most && scope.test(permit)) {
				most = held;
				found = next.getKey();
			}
		}
		return found;
	}

	/**
	 * Return the oldest connection of the source that holds the most permits, ignoring
	 * the grace period, or {@code null} if no source holds more than the given number.
	 */
	private @Nullable Socket findOverQuota(int quota) {
		Socket found = null;
		int most = quota;
		for (Map.Entry<Socket, Permit> next : this.permits.entrySet()) {
			int held = this.counts.ofNetwork(next.getValue().address);
			if (held > most) {
				most = held;
				found = next.getKey();
			}
		}
		return found;
	}

	private record Permit(InetAddress address, long since) {

	}

}
