package io.macula.gossip.multicast;

/**
 * Counts the bytes read from a socket since it was last found empty. If the count exceeds
 * the receive buffer, the system may have dropped datagrams, which Java does not report.
 * Not thread-safe.
 */
final class Backlog {

	/**
	 * Approximate buffer space that a datagram uses in addition to its payload.
	 */
	private static final int OVERHEAD_BYTES = 512;

	private final int capacity;

	private long bytes;

	/**
	 * Create a counter for an empty socket.
	 * @param capacity the size of the socket's receive buffer, in bytes
	 */
	Backlog(int capacity) {
		this.capacity = capacity;
	}

	void add(int length) {
		this.bytes += OVERHEAD_BYTES + length;
	}

	void clear() {
		this.bytes = 0;
	}

	boolean exceedsHalfTheBuffer() {
		return this.bytes > this.capacity / 2;
	}

	boolean exceedsBuffer() {
		return this.bytes > this.capacity;
	}

}
