package io.macula.gossip.distribution.frame;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Writes one link's queued frames and its ticks. If fragments were negotiated, priority
 * frames are written between the fragments of a large message. No thread needs to run it
 * while the link is idle; {@link #claim()} ensures that at most one does.
 */
public final class FrameWriter {

	private static final byte[] TICK = {};

	private static final byte[] NO_HEADER = {};

	private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final int FEW_BYTES = 1024;

	private final OutgoingFrames frames;

	private final FrameOutput output;

	private final long tickAfter;

	private final boolean fragments;

	private final AtomicBoolean claimed = new AtomicBoolean();

	private long sequence;

	private volatile long bytesSinceTick;

	/**
	 * Whether every frame taken from the queue has been flushed.
	 */
	private volatile boolean written = true;

	private volatile long lastWritten = System.nanoTime() - QUIET_NANOS;

	/**
	 * Create a writer.
	 * @param frames the send queue
	 * @param output the stream to write to
	 * @param tickAfter the idle time before a tick is sent, in nanoseconds
	 * @param fragments whether the peer accepts large frames in fragments
	 */
	public FrameWriter(OutgoingFrames frames, OutputStream output, long tickAfter, boolean fragments) {
		this.fragments = fragments;
		this.frames = frames;
		this.output = new FrameOutput(output);
		this.tickAfter = tickAfter;
	}

	/**
	 * Reserve the writer, if frames are queued and no thread is writing.
	 * @return whether the caller must now {@link #run} or {@link #release} it
	 */
	public boolean claim() {
		return !this.claimed.get() && !this.frames.isEmpty() && this.claimed.compareAndSet(false, true);
	}

	public void release() {
		this.claimed.set(false);
	}

	/**
	 * Write frames until the link is idle or closed, and release the writer.
	 * @param open whether the link is still open
	 * @throws IOException if the connection breaks
	 */
	public void run(BooleanSupplier open) throws IOException {
		// The sender of a frame that arrived just before the release could not claim
		do {
			writeQueued();
			release();
		}
		while (open.getAsBoolean() && claim());
	}

	private void writeQueued() throws IOException {
		this.written = false;
		for (byte[] frame = this.frames.poll(); frame != null; frame = this.frames.poll()) {
			write(frame);
		}
		this.output.flush();
		this.written = true;
		this.lastWritten = System.nanoTime();
	}

	/**
	 * Return whether all queued frames have been written and flushed.
	 */
	public boolean isIdle() {
		// The order matters: a polled frame counts as queued until it is written
		return this.frames.isEmpty() && this.written;
	}

	private void write(byte[] frame) throws IOException {
		try {
			if (this.fragments && frame.length > IncomingFrames.PER_LINK_BYTES) {
				writeFragments(frame);
			}
			else {
				writeWhole(frame);
			}
		}
		finally {
			this.frames.written(frame);
		}
	}

	private void writeWhole(byte[] frame) throws IOException {
		this.output.write(NO_HEADER, frame, 0, frame.length);
		this.bytesSinceTick = (frame != TICK) ? this.bytesSinceTick + frame.length : 0;
	}

	private void writeFragments(byte[] frame) throws IOException {
		this.sequence++;
		this.bytesSinceTick += frame.length;
		int id = Fragments.count(frame.length);
		for (int at = 0; at < frame.length; at += Fragments.BYTES) {
			byte[] header = Fragments.header(this.sequence, id, at == 0);
			int size = Math.min(Fragments.BYTES, frame.length - at);
			this.output.write(header, frame, at, size);
			id--;
			writePriorityFrames();
		}
	}

	private void writePriorityFrames() throws IOException {
		for (byte[] frame = this.frames.pollPriority(); frame != null; frame = this.frames.pollPriority()) {
			try {
				writeWhole(frame);
			}
			finally {
				this.frames.written(frame);
			}
		}
	}

	/**
	 * Reply to a tick, because the peer's tick time may be shorter than this node's. The
	 * reply is sent only after a quiet period, so that two nodes do not echo ticks
	 * forever. It is skipped if other frames are queued, since they also show that this
	 * node is alive.
	 */
	public void replyToTick() {
		tickAfter(QUIET_NANOS);
	}

	/**
	 * Queue a tick, which a JVM node answers, unless other frames are queued.
	 */
	public void tick() {
		this.frames.offerIfEmpty(TICK);
	}

	/**
	 * Send a tick if nothing has been written for too long.
	 */
	public void tickIfDue() {
		tickAfter(this.tickAfter);
	}

	/**
	 * On a link that has carried next to nothing since its last tick, the caller writes,
	 * because waking a writer costs more than the tick. Otherwise the socket's buffer may
	 * be full, and the tick is queued.
	 */
	private void tickAfter(long idleNanos) {
		if (System.nanoTime() - this.lastWritten < idleNanos) {
			return;
		}
		if (this.bytesSinceTick >= FEW_BYTES || !this.frames.isEmpty() || !this.claimed.compareAndSet(false, true)) {
			tick();
			return;
		}
		try {
			writeWhole(TICK);
			this.output.flush();
		}
		catch (IOException ex) {
			// The reader finds that too, after the messages that have arrived
		}
		finally {
			this.lastWritten = System.nanoTime();
			release();
		}
	}

}
