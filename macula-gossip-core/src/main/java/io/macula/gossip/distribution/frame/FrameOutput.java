package io.macula.gossip.distribution.frame;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;

/**
 * Writes frames in as few packets as possible. Unlike the JDK's streams, it holds no
 * monitor while blocked on the network: on JDK 21 to 23, that would pin a virtual thread
 * to a carrier that all others may need. Not thread-safe.
 */
final class FrameOutput {

	private static final int BUFFER = 8 * 1024;

	private final OutputStream output;

	/**
	 * Small frames that have not been flushed yet.
	 */
	private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);

	/**
	 * A buffer for joining a larger frame to its length prefix. Reuse keeps it in the CPU
	 * cache, and the weak reference frees it on links that send no large frames.
	 */
	private WeakReference<byte[]> scratch = new WeakReference<>(null);

	FrameOutput(OutputStream output) {
		this.output = output;
	}

	/**
	 * Write a frame.
	 * @param header the frame's header
	 * @param bytes the array that contains the body
	 * @param offset the start of the body; the bytes before it may be overwritten
	 * @param size the length of the body, in bytes
	 */
	void write(byte[] header, byte[] bytes, int offset, int size) throws IOException {
		int length = header.length + size;
		int all = Integer.BYTES + length;
		if (all > this.buffer.remaining()) {
			flush();
		}
		if (all <= this.buffer.remaining()) {
			this.buffer.putInt(length).put(header).put(bytes, offset, size);
			return;
		}
		int start = offset - (all - size);
		if (start >= 0) {
			ByteBuffer.wrap(bytes).position(start).putInt(length).put(header);
			this.output.write(bytes, start, all);
			return;
		}
		// Writing the length prefix alone would wake the peer needlessly
		ByteBuffer chunk = scratchBuffer(Math.min(all, ProgressTrackingOutput.CHUNK_BYTES)).putInt(length).put(header);
		int first = Math.min(size, chunk.remaining());
		this.output.write(chunk.put(bytes, offset, first).array(), 0, chunk.limit());
		if (first < size) {
			this.output.write(bytes, offset + first, size - first);
		}
	}

	private ByteBuffer scratchBuffer(int size) {
		byte[] bytes = this.scratch.get();
		if (bytes == null || bytes.length < size) {
			bytes = new byte[size];
			this.scratch = new WeakReference<>(bytes);
		}
		return ByteBuffer.wrap(bytes, 0, size);
	}

	/**
	 * Write any buffered frames.
	 */
	void flush() throws IOException {
		if (this.buffer.position() > 0) {
			this.output.write(this.buffer.array(), 0, this.buffer.position());
			this.buffer.clear();
		}
		this.output.flush();
	}

}
