package io.macula.gossip.distribution.frame;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;

/**
 * An input stream that retries reads until {@value #QUARTERS} consecutive timeouts occur.
 * It counts timeouts instead of elapsed time, so a pause of this process counts as at
 * most one and is not blamed on the peer. Not thread-safe.
 */
public final class IdleTimeoutInput extends FilterInputStream {

	/**
	 * The number of consecutive timeouts after which the peer counts as silent, as in
	 * Erlang's {@code net_kernel}.
	 */
	public static final int QUARTERS = 4;

	/**
	 * Takes skipped bytes. Nobody reads it, so all links share it.
	 */
	private static final byte[] DISCARDED = new byte[8192];

	private final Runnable onData;

	private final Runnable afterRead;

	private volatile boolean reading;

	/**
	 * Create an input stream.
	 * @param input the stream to read
	 * @param onData called when bytes arrive
	 * @param afterRead called after each read and each timeout
	 */
	public IdleTimeoutInput(InputStream input, Runnable onData, Runnable afterRead) {
		super(input);
		this.onData = onData;
		this.afterRead = afterRead;
	}

	/**
	 * Always return 0, because the system call would cost as much as a read.
	 */
	@Override
	public int available() {
		return 0;
	}

	@Override
	public int read() throws IOException {
		byte[] one = new byte[1];
		return (read(one, 0, 1) < 0) ? -1 : one[0] & 0xFF;
	}

	/**
	 * Skip by reading, so that the same timeout applies and skipped bytes count as a sign
	 * of life.
	 */
	@Override
	public long skip(long length) throws IOException {
		int size = (int) Math.min(length, DISCARDED.length);
		return (size > 0) ? Math.max(0, read(DISCARDED, 0, size)) : 0;
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		for (int timeouts = 1;; timeouts++) {
			try {
				int read = readOnce(bytes, offset, length);
				if (read > 0) {
					this.onData.run();
				}
				this.afterRead.run();
				return read;
			}
			catch (SocketTimeoutException ex) {
				this.afterRead.run();
				if (timeouts == QUARTERS) {
					throw ex;
				}
			}
		}
	}

	private int readOnce(byte[] bytes, int offset, int length) throws IOException {
		this.reading = true;
		try {
			return super.read(bytes, offset, length);
		}
		finally {
			this.reading = false;
		}
	}

	/**
	 * Return whether a thread is waiting for data. Any thread may call this.
	 */
	public boolean isReading() {
		return this.reading;
	}

}
