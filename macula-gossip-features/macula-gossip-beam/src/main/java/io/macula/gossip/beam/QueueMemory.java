package io.macula.gossip.beam;

import io.macula.gossip.concurrent.SizedBacklog;

/**
 * Limits the total size of the messages that wait for Phoenix listeners. A listener gets
 * no more room once its queue is as large as the room that is left, so one stuck listener
 * takes only about half. Thread-safe.
 */
final class QueueMemory implements SizedBacklog.Limit {

	private static final long MAX_BYTES = 64 * 1024 * 1024;

	private long free;

	QueueMemory(long heapBytes) {
		this.free = Math.min(heapBytes / 6, MAX_BYTES);
	}

	@Override
	public synchronized boolean reserve(long queued, long size) {
		boolean room = queued < this.free && size <= this.free;
		this.free -= room ? size : 0;
		return room;
	}

	@Override
	public synchronized void release(long size) {
		this.free += size;
	}

}
