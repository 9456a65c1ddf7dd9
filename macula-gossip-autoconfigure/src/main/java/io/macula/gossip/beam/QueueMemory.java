package io.macula.gossip.beam;

/**
 * The memory that the queues of all listeners share. A queue may grow only while it is
 * smaller than what is free, so a stuck listener leaves room for the others. Thread-safe.
 */
final class QueueMemory {

	private static final long MAX_BYTES = 64 * 1024 * 1024;

	private long free;

	QueueMemory(long heapBytes) {
		this.free = Math.min(heapBytes / 6, MAX_BYTES);
	}

	/**
	 * Reserve room for a message.
	 * @param queued what the listener has reserved already
	 */
	synchronized boolean reserve(long queued, long size) {
		boolean room = queued < this.free && size <= this.free;
		this.free -= room ? size : 0;
		return room;
	}

	synchronized void release(long size) {
		this.free += size;
	}

}
