package io.macula.gossip.distribution.frame;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/**
 * Writes in pieces and knows whether they move. One thread writes, another looks.
 */
public final class ProgressTrackingOutput extends FilterOutputStream {

	static final int PIECE = 72 * 1024;

	/**
	 * Pieces that waited for so long again and again went as the other node made room for
	 * them. One that did not wait went into a buffer of this host, and tells nothing, nor
	 * does a small one, or a single one: it may have waited for a processor.
	 */
	private static final long WAITED_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	/**
	 * Within which time that is again: the system lets a piece go on once there is room
	 * for many.
	 */
	private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * One that waited for so long did not wait for a processor.
	 */
	private static final long WAITED_LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final int LARGE = 4 * 1024;

	private final long lookNanos;

	private final Runnable moved;

	private volatile boolean writing;

	private volatile long pieces;

	private long waitedAt = System.nanoTime() - AGAIN_NANOS;

	private long lastLook;

	private long seen;

	private int stalls;

	/**
	 * Create an output.
	 * @param output where to write
	 * @param lookNanos how long there is between two looks at least, in nanoseconds
	 * @param moved called on the writer's thread when the other node took in data that
	 * had to wait for it
	 */
	public ProgressTrackingOutput(OutputStream output, long lookNanos, Runnable moved) {
		super(output);
		this.lookNanos = lookNanos;
		this.moved = moved;
	}

	@Override
	public void write(int value) throws IOException {
		write(new byte[] { (byte) value }, 0, 1);
	}

	@Override
	public void write(byte[] bytes, int offset, int length) throws IOException {
		int end = offset + length;
		for (int at = offset; at < end; at += PIECE) {
			int size = Math.min(PIECE, end - at);
			long begin = System.nanoTime();
			this.pieces++;
			this.writing = true;
			this.out.write(bytes, at, size);
			this.writing = false;
			if (size >= LARGE) {
				wrote(begin, System.nanoTime());
			}
		}
	}

	private void wrote(long begin, long end) {
		if (end - begin >= WAITED_NANOS) {
			if (end - begin >= WAITED_LONG_NANOS || begin - this.waitedAt < AGAIN_NANOS) {
				this.moved.run();
			}
			this.waitedAt = end;
		}
	}

	/**
	 * Look whether a write moves, if it is time to. Looks are counted, not the time, so
	 * that a pause of this process counts for one of them at most.
	 * @return for how many looks, this one included, the same piece has been under way,
	 * and was before the first of them
	 */
	public int stalls() {
		long time = System.nanoTime();
		if (time - this.lastLook < this.lookNanos) {
			return this.stalls;
		}
		this.lastLook = time;
		long now = this.pieces;
		this.stalls = (this.writing && now == this.seen) ? this.stalls + 1 : 0;
		this.seen = now;
		return this.stalls;
	}

}
