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
 * Reads the messages of one link, whole or in fragments, into memory that all links
 * share. One for which there is none is dropped, as is one over the limit, and one that
 * takes long while others lack what it holds; the link goes on behind it. For one thread.
 */
public final class IncomingFrames implements AutoCloseable {

	/**
	 * What each link may take besides the common memory, so that ticks, probes and
	 * control messages are read whoever else uses that up: a message of 64 KB, with what
	 * goes around it, is read and written in one piece.
	 */
	public static final int OWN_BYTES = 68 * 1024;

	/**
	 * How many frames in fragments may be unfinished at once. Nodes send one after the
	 * other; another implementation may send one for each of its senders.
	 */
	private static final int MOST = 16;

	/**
	 * How long a frame waits for memory. Longer would hold up the answer to a probe that
	 * comes behind it; shorter would drop more of what comes faster than handlers take
	 * it.
	 */
	private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/**
	 * Of a frame over the limit, enough for whom it is for and who awaits an answer.
	 */
	private static final int BEGINNING_BYTES = 8 * 1024;

	/** How many times what has come a frame may hold. */
	private static final long GROWTH = 5;

	private static final byte[] NONE = {};

	/**
	 * The sequence of a frame that is not in fragments.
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
	 * Those that have begun and are not complete, by their sequence.
	 */
	private final Map<Long, Frame> frames = new HashMap<>();

	private @Nullable Frame current;

	/**
	 * None for a frame behind one that waited in vain: together they would take longer
	 * than a probe.
	 */
	private long patience = PATIENCE_NANOS;

	/**
	 * Create a reader.
	 * @param input where to read
	 * @param maxBytes the most that a message may have
	 * @param slow how long one may take while others lack memory
	 * @param memory what all links share
	 * @param dropped told of each message that is skipped: how it begins, and the reason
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
	 * Read the next frame, or the next fragment of one.
	 * @param tick called for one that is empty
	 * @param message takes a message that is complete, and the memory that it holds
	 * @throws IOException if the connection ends or breaks, or what the taker threw
	 * @throws InterruptedException if the thread is interrupted
	 */
	public void next(Runnable tick, Taker message) throws IOException, InterruptedException {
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
		if (this.frames.size() >= MOST) {
			throw new ProtocolException("%d other fragmented messages are still incomplete".formatted(MOST));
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

	private void read(long sequence, Frame frame, long size, Taker message) throws IOException, InterruptedException {
		this.current = frame;
		frame.read(size);
		this.current = null;
		frame.left--;
		if (frame.left == 0) {
			this.frames.remove(sequence);
			if (frame.bytes.length > OWN_BYTES) {
				this.patience = PATIENCE_NANOS;
			}
			try (ByteBudget.Share share = frame.share) {
				if (!frame.isDropped) {
					message.take(ByteBuffer.wrap(frame.bytes, 0, (int) frame.length), share);
				}
			}
		}
	}

	/**
	 * Drop the frames that have taken long while others lacked what they hold, but for
	 * the one that is being read. To be called whenever bytes came or time passed, as who
	 * is slow may send next to nothing.
	 */
	public void letSlowOnesGo() {
		for (Frame frame : this.frames.values()) {
			if (frame != this.current) {
				frame.dropIfSlow();
			}
		}
	}

	/**
	 * Drop all that comes until the other node closes the connection.
	 * @throws IOException if the connection breaks
	 */
	public void skipRest() throws IOException {
		this.input.transferTo(OutputStream.nullOutputStream());
	}

	/**
	 * Give back what unfinished messages hold.
	 */
	@Override
	public void close() {
		this.frames.values().forEach((frame) -> frame.share.close());
		this.frames.clear();
		this.current = null;
	}

	/**
	 * Takes a message that is complete.
	 */
	public interface Taker {

		void take(ByteBuffer message, ByteBudget.Share share) throws IOException;

	}

	/**
	 * One that has begun.
	 */
	private final class Frame {

		private final ByteBudget.Share share = IncomingFrames.this.memory.share();

		private byte[] bytes = NONE;

		/**
		 * How many bytes have come, kept or not.
		 */
		private long length;

		/**
		 * How many pieces are to come, the one that is being read among them.
		 */
		private long left;

		private boolean isDropped;

		private Frame(long pieces) {
			this.left = pieces;
		}

		/**
		 * Read the next piece, or skip it if the frame is dropped or has to be.
		 */
		private void read(long size) throws IOException, InterruptedException {
			long end = this.length + size;
			if (!this.isDropped && least(end, size) > IncomingFrames.this.maxBytes) {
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
				hold(this.bytes.length);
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
		 * Make room for more. As long as the other node may send nothing, it gets no
		 * memory on its word alone.
		 */
		private void grow(long end, long size) throws InterruptedException {
			if (this.length == 0) {
				this.bytes = new byte[(int) Math.min(end, OWN_BYTES)];
				return;
			}
			int more = (int) Math.min(GROWTH * this.length, most(end, size));
			if (hold(this.length + more)) {
				this.bytes = Arrays.copyOf(this.bytes, more);
				this.share.lower(more);
			}
		}

		/**
		 * Hold so much of the common memory, or drop the frame if there is none.
		 */
		private boolean hold(long size) throws InterruptedException {
			if (!this.share.resize(size, IncomingFrames.this.patience)) {
				IncomingFrames.this.patience = 0;
				drop("the memory limit for incoming messages was reached after %d bytes".formatted(this.length));
				return false;
			}
			return true;
		}

		/**
		 * Return how many bytes there will be if no piece to come is larger than this
		 * one.
		 */
		private long most(long end, long size) {
			long pieces = Math.min(this.left - 1, IncomingFrames.this.maxBytes);
			return Math.min(IncomingFrames.this.maxBytes, end + pieces * size);
		}

		/**
		 * Return how many bytes there will be at least. Nodes of ours make all pieces but
		 * the last equally large.
		 */
		private long least(long end, long size) {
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
			if (this.share.isMissed(IncomingFrames.this.slowNanos)) {
				drop("the incomplete message held memory needed by other messages for longer than the tick time");
			}
		}

		private void drop(String reason) {
			IncomingFrames.this.dropped.accept(ByteBuffer.wrap(this.bytes, 0, (int) this.length), reason);
			this.isDropped = true;
			this.bytes = NONE;
			this.share.close();
		}

	}

}
