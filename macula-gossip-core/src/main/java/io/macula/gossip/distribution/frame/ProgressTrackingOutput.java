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

	static final int CHUNK_BYTES = 72 * 1024;

	/**
	 * The blocking time that, if repeated, shows that the peer is reading. A write that
	 * did not block only reached a local buffer and proves nothing. Neither does a small
	 * or isolated write, which may have waited for a CPU.
	 */
	private static final long BLOCKED_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	/**
	 * The window within which two blocked writes count as repeated. The operating system
	 * unblocks a write only once there is space for many chunks.
	 */
	private static final long REPEAT_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * A write that blocked this long was not merely waiting for a CPU.
	 */
	private static final long BLOCKED_LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final int LARGE_WRITE_BYTES = 4 * 1024;

	private final long checkIntervalNanos;

	private final Runnable onProgress;

	private volatile boolean writing;

	private volatile long chunks;

	private long blockedAt = System.nanoTime() - REPEAT_WINDOW_NANOS;

	private long lastCheck;

	private long chunksAtLastCheck;

	private int stalls;

	/**
	 * Create an output stream.
	 * @param output the stream to write to
	 * @param checkIntervalNanos the minimum interval between stall checks, in nanoseconds
	 * @param onProgress called on the writer thread when the peer has read data that was
	 * blocked
	 */
	public ProgressTrackingOutput(OutputStream output, long checkIntervalNanos, Runnable onProgress) {
		super(output);
		this.checkIntervalNanos = checkIntervalNanos;
		this.onProgress = onProgress;
	}

	@Override
	public void write(int value) throws IOException {
		write(new byte[] { (byte) value }, 0, 1);
	}

	@Override
	public void write(byte[] bytes, int offset, int length) throws IOException {
		int end = offset + length;
		for (int at = offset; at < end; at += CHUNK_BYTES) {
			int size = Math.min(CHUNK_BYTES, end - at);
			long begin = System.nanoTime();
			this.chunks++;
			this.writing = true;
			this.out.write(bytes, at, size);
			this.writing = false;
			if (size >= LARGE_WRITE_BYTES) {
				wrote(begin, System.nanoTime());
			}
		}
	}

	private void wrote(long begin, long end) {
		if (end - begin >= BLOCKED_NANOS) {
			if (end - begin >= BLOCKED_LONG_NANOS || begin - this.blockedAt < REPEAT_WINDOW_NANOS) {
				this.onProgress.run();
			}
			this.blockedAt = end;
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
		if (time - this.lastCheck < this.checkIntervalNanos) {
			return this.stalls;
		}
		this.lastCheck = time;
		long now = this.chunks;
		this.stalls = (this.writing && now == this.chunksAtLastCheck) ? this.stalls + 1 : 0;
		this.chunksAtLastCheck = now;
		return this.stalls;
	}

}
