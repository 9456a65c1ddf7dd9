package io.macula.gossip.distribution.frame;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

/**
 * Reads one link's messages, whole or fragmented, within a memory budget that all links
 * share. A message is dropped if no memory is available, if it exceeds the size limit, or
 * if it arrives slowly while others need its memory. The link continues with the next
 * message. Not thread-safe.
 */
public final class IncomingFrames implements AutoCloseable {

	/**
	 * The memory that each link may use outside the shared budget, so that ticks, probes
	 * and control messages are read even when that budget is exhausted. It is large
	 * enough to read and write a 64 KB message and its envelope in one piece.
	 */
	public static final int PER_LINK_BYTES = 68 * 1024;

	/**
	 * The maximum number of incomplete fragmented frames. This library sends one at a
	 * time, but another implementation may send one per sending process.
	 */
	private static final int MAX_INCOMPLETE_FRAMES = 16;

	/**
	 * How long a frame waits for memory. A longer wait would delay the response to a
	 * probe behind the frame. A shorter one would drop more messages when they arrive
	 * faster than handlers consume them.
	 */
	private static final long MEMORY_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/**
	 * The bytes kept from an oversized frame: enough to identify the recipient and any
	 * caller that awaits a reply.
	 */
	private static final int BEGINNING_BYTES = 8 * 1024;

	/**
	 * The maximum ratio of a frame's buffer size to the bytes received so far.
	 */
	private static final long GROWTH_FACTOR = 5;

	private static final byte[] NONE = {};

	/**
	 * The sequence number used for an unfragmented frame.
	 */
	private static final long WHOLE = 0;

	private final PushbackInputStream buffer;

	private final DataInputStream input;

	private final int maxBytes;

	private final long slowNanos;

	private final ByteBudget.Account memory;

	private final BiConsumer<ByteBuffer, String> dropped;

	private final boolean takesFragments;

	/**
	 * The incomplete frames, by sequence number.
	 */
	private final Map<Long, Frame> frames = new HashMap<>();

	private @Nullable Frame current;

	/**
	 * The current memory timeout, in nanoseconds. It is zero after a frame has timed out,
	 * because consecutive waits would outlast a probe.
	 */
	private long memoryTimeoutNanos = MEMORY_TIMEOUT_NANOS;

	/**
	 * Create a reader.
	 * @param input the stream to read
	 * @param maxBytes the maximum message size, in bytes
	 * @param slow how long an incomplete message may hold memory that others need
	 * @param memory the budget that all links share
	 * @param dropped called with the first bytes of each dropped message and the reason
	 * @param takesFragments whether messages may come in fragments
	 */
	public IncomingFrames(InputStream input, int maxBytes, Duration slow, ByteBudget memory,
			BiConsumer<ByteBuffer, String> dropped, boolean takesFragments) {
		this.buffer = new PushbackInputStream(new BufferedInputStream(input));
		this.input = new DataInputStream(this.buffer);
		this.maxBytes = maxBytes;
		this.slowNanos = slow.toNanos();
		this.memory = memory.account();
		this.dropped = dropped;
		this.takesFragments = takesFragments;
	}

	/**
	 * Read the next frame or fragment.
	 * @param tick called for an empty frame
	 * @param message receives a complete message and its memory reservation
	 * @throws IOException if the connection closes or fails, or the callback throws it
	 * @throws InterruptedException if the thread is interrupted
	 */
	public void next(Runnable tick, MessageConsumer message) throws IOException, InterruptedException {
		long length = Integer.toUnsignedLong(this.input.readInt());
		if (length == 0) {
			tick.run();
		}
		else if (this.takesFragments && peek() == Fragments.VERSION) {
			Fragments.Header header = Fragments.read(this.input, length);
			Frame frame = (header.first()) ? begin(header) : unfinished(header);
			read(header.sequence(), frame, header.size(), message);
		}
		else {
			Frame frame = new Frame(1);
			this.frames.put(WHOLE, frame);
			read(WHOLE, frame, length, message);
		}
	}

	private byte peek() throws IOException {
		byte next = this.input.readByte();
		this.buffer.unread(next);
		return next;
	}

	private Frame begin(Fragments.Header header) throws IOException {
		if (this.frames.size() >= MAX_INCOMPLETE_FRAMES) {
			throw new ProtocolException(
					"%d other fragmented messages are still incomplete".formatted(MAX_INCOMPLETE_FRAMES));
		}
		Frame frame = new Frame(header.id());
		if (this.frames.putIfAbsent(header.sequence(), frame) != null) {
			throw new ProtocolException("fragment sequence %d was already started".formatted(header.sequence()));
		}
		return frame;
	}

	private Frame unfinished(Fragments.Header header) throws ProtocolException {
		Frame frame = this.frames.get(header.sequence());
		if (frame == null || frame.left != header.id()) {
			throw new ProtocolException("unexpected fragment id %d in sequence %d, expected %s".formatted(header.id(),
					header.sequence(), (frame != null) ? frame.left : "none"));
		}
		return frame;
	}

	private void read(long sequence, Frame frame, long size, MessageConsumer message)
			throws IOException, InterruptedException {
		this.current = frame;
		frame.read(size);
		this.current = null;
		frame.left--;
		if (frame.left == 0) {
			this.frames.remove(sequence);
			if (frame.bytes.length > PER_LINK_BYTES) {
				this.memoryTimeoutNanos = MEMORY_TIMEOUT_NANOS;
			}
			try (ByteBudget.Reservation reservation = frame.reservation) {
				if (!frame.isDropped) {
					message.accept(ByteBuffer.wrap(frame.bytes, 0, (int) frame.length), reservation);
				}
			}
		}
	}

	/**
	 * Drop slow frames that hold memory needed by others, except the frame being read.
	 * Call this after every read and every read timeout, because a slow peer may send
	 * almost nothing.
	 */
	public void dropSlowFrames() {
		for (Frame frame : this.frames.values()) {
			if (frame != this.current) {
				frame.dropIfSlow();
			}
		}
	}

	/**
	 * Discard all input until the peer closes the connection.
	 * @throws IOException if the connection breaks
	 */
	public void skipRest() throws IOException {
		this.input.transferTo(OutputStream.nullOutputStream());
	}

	/**
	 * Release the memory of incomplete messages.
	 */
	@Override
	public void close() {
		for (Frame frame : this.frames.values()) {
			frame.reservation.close();
		}
		this.frames.clear();
		this.current = null;
	}

	/**
	 * Receives a complete message.
	 */
	public interface MessageConsumer {

		void accept(ByteBuffer message, ByteBudget.Reservation reservation) throws IOException;

	}

	/**
	 * A partially received frame.
	 */
	private final class Frame {

		private final ByteBudget.Reservation reservation = IncomingFrames.this.memory.newReservation();

		private byte[] bytes = NONE;

		/**
		 * The number of bytes received, including discarded ones.
		 */
		private long length;

		/**
		 * The number of remaining fragments, including the one being read.
		 */
		private long left;

		private boolean isDropped;

		private Frame(long pieces) {
			this.left = pieces;
		}

		/**
		 * Read the next fragment, or skip it if the frame has been or must be dropped.
		 */
		private void read(long size) throws IOException, InterruptedException {
			long end = this.length + size;
			if (!this.isDropped && minSize(end, size) > IncomingFrames.this.maxBytes) {
				dropTooLarge(end);
			}
			while (!this.isDropped && this.length < end) {
				if (this.length == this.bytes.length) {
					grow(end, size);
				}
				else {
					readSome((int) Math.min(end, this.bytes.length));
					if (this.left > 1 || this.length < end) {
						dropIfSlow();
					}
				}
			}
			if (this.left > 1 && !this.isDropped) {
				reserve(this.bytes.length);
			}
			IncomingFrames.this.input.skipNBytes(end - this.length);
			this.length = end;
		}

		private void readSome(int end) throws IOException {
			int read = IncomingFrames.this.input.read(this.bytes, (int) this.length, end - (int) this.length);
			if (read < 0) {
				throw new EOFException();
			}
			this.length += read;
		}

		/**
		 * Grow the buffer in proportion to the bytes received. The declared length alone
		 * reserves no memory, because the peer may never send the data.
		 */
		private void grow(long end, long size) throws InterruptedException {
			if (this.length == 0) {
				this.bytes = new byte[(int) Math.min(end, PER_LINK_BYTES)];
				return;
			}
			int more = (int) Math.min(GROWTH_FACTOR * this.length, maxSize(end, size));
			if (reserve(this.length + more)) {
				this.bytes = Arrays.copyOf(this.bytes, more);
				this.reservation.lower(more);
			}
		}

		/**
		 * Reserve the given amount of shared memory, or drop the frame if it is
		 * unavailable.
		 */
		private boolean reserve(long size) throws InterruptedException {
			if (!this.reservation.resize(size, IncomingFrames.this.memoryTimeoutNanos)) {
				IncomingFrames.this.memoryTimeoutNanos = 0;
				drop("the memory limit for incoming messages was reached after %d bytes".formatted(this.length));
				return false;
			}
			return true;
		}

		/**
		 * Return the frame's maximum size, assuming that no later fragment is larger than
		 * this one.
		 */
		private long maxSize(long end, long size) {
			long pieces = Math.min(this.left - 1, IncomingFrames.this.maxBytes);
			return Math.min(IncomingFrames.this.maxBytes, end + pieces * size);
		}

		/**
		 * Return the frame's minimum size. This library makes all fragments except the
		 * last the same size.
		 */
		private long minSize(long end, long size) {
			long others = Math.min(this.left - 2, IncomingFrames.this.maxBytes);
			return (size == Fragments.BYTES && others >= 0) ? end + others * size + 1 : end;
		}

		private void dropTooLarge(long end) throws IOException {
			if (this.length == 0) {
				this.bytes = new byte[(int) Math.min(end, BEGINNING_BYTES)];
				IncomingFrames.this.input.readFully(this.bytes);
				this.length = this.bytes.length;
			}
			int limit = IncomingFrames.this.maxBytes;
			drop((this.left == 1) ? "the message has %d bytes, more than the limit of %d".formatted(end, limit)
					: "the message is larger than the limit of %d bytes".formatted(limit));
		}

		private void dropIfSlow() {
			if (this.reservation.isStarvingOthers(IncomingFrames.this.slowNanos)) {
				drop("the incomplete message held memory needed by other messages for longer than the tick time");
			}
		}

		private void drop(String reason) {
			IncomingFrames.this.dropped.accept(ByteBuffer.wrap(this.bytes, 0, (int) this.length), reason);
			this.isDropped = true;
			this.bytes = NONE;
			this.reservation.close();
		}

	}

}
