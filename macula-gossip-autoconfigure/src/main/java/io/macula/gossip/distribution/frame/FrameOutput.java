package io.macula.gossip.distribution.frame;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;

/**
 * Writes frames with as few packets as it can. It holds no monitor while the network
 * makes it wait, as streams of the JDK do: on JDK 21 to 23 a virtual thread that waits
 * with one keeps its carrier, which all others may need. For one thread.
 */
final class FrameOutput {

	private static final int BUFFER = 8 * 1024;

	private final OutputStream output;

	/**
	 * Small frames that were not written yet.
	 */
	private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);

	/**
	 * Where a larger frame is put behind its length: one after the other finds it in the
	 * processor's cache, and a link that has none does not keep it.
	 */
	private WeakReference<byte[]> scratch = new WeakReference<>(null);

	FrameOutput(OutputStream output) {
		this.output = output;
	}

	/**
	 * Write a frame.
	 * @param header what it begins with
	 * @param bytes hold the rest of it
	 * @param offset where that begins; what is before it is written over
	 * @param size how many bytes it has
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
		// A length that went by itself would wake the other node for nothing
		ByteBuffer piece = roomFor(Math.min(all, ProgressTrackingOutput.PIECE)).putInt(length).put(header);
		int first = Math.min(size, piece.remaining());
		this.output.write(piece.put(bytes, offset, first).array(), 0, piece.limit());
		if (first < size) {
			this.output.write(bytes, offset + first, size - first);
		}
	}

	private ByteBuffer roomFor(int size) {
		byte[] bytes = this.scratch.get();
		if (bytes == null || bytes.length < size) {
			bytes = new byte[size];
			this.scratch = new WeakReference<>(bytes);
		}
		return ByteBuffer.wrap(bytes, 0, size);
	}

	/**
	 * Write what was not written yet.
	 */
	void flush() throws IOException {
		if (this.buffer.position() > 0) {
			this.output.write(this.buffer.array(), 0, this.buffer.position());
			this.buffer.clear();
		}
		this.output.flush();
	}

}
