package io.macula.gossip.distribution.frame;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/**
 * An output stream that writes in chunks and tracks whether they make progress. One
 * thread writes, and another polls for stalls.
 */
public final class ProgressTrackingOutput extends FilterOutputStream {

	static final int PIECE = 72 * 1024;

	/**
	 * The blocking time that, if repeated, shows that the peer is reading. A write that
	 * did not block only reached a local buffer and proves nothing. Neither does a small
	 * or isolated write, which may have waited for a CPU.
	 */
	private static final long WAITED_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	/**
	 * The window within which two blocked writes count as repeated. The operating system
	 * unblocks a write only once there is space for many chunks.
	 */
	private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * A write that blocked this long was not merely waiting for a CPU.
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
	 * Create an output stream.
	 * @param output the stream to write to
	 * @param lookNanos the minimum interval between stall checks, in nanoseconds
	 * @param moved called on the writer thread when the peer has read data that was
	 * blocked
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
	 * Check for a stalled write, if a check is due. Checks are counted instead of elapsed
	 * time, so a pause of this process counts as at most one.
	 * @return the number of consecutive checks, including this one, that found the same
	 * chunk in progress as the check before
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
