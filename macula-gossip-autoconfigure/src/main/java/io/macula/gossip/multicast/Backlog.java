package io.macula.gossip.multicast;

/**
 * How much was read from a socket since it was last found empty. Where that is more than
 * its buffer holds, the system may have dropped datagrams: Java has no way to ask it. Not
 * thread-safe.
 */
final class Backlog {

	/** About what a datagram takes of the buffer beside its content. */
	private static final int OVERHEAD_BYTES = 512;

	private final int capacity;

	private long bytes;

	/**
	 * Create one for a socket that is empty.
	 * @param capacity the size of its receive buffer, in bytes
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

	boolean exceedsBuffer() {
		return this.bytes > this.capacity;
	}

}
