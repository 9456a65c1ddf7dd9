package io.macula.gossip.distribution.frame;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * One link's send queue, in which control frames take priority over data frames.
 * <p>
 * Per link, control and data share a byte limit. Data frames are also limited in number,
 * with some extra capacity for replies. Across all links, one budget limits data, and
 * another limits the control bytes beyond each link's small allowance. A frame counts
 * against the limits, including its overhead, until it is written. The writer may
 * overwrite a frame's array. Thread-safe.
 */
public final class OutgoingFrames {

	/**
	 * The overhead per frame, in bytes: the array header and the queue entry.
	 */
	public static final int FRAME_OVERHEAD_BYTES = 32;

	/**
	 * The control bytes that a link may queue without using the shared budget.
	 */
	static final int PER_LINK_CONTROL_BYTES = 16 * 1024;

	/**
	 * The divisor that gives the extra bytes reserved for control, beyond the data limit.
	 */
	private static final int CONTROL_DIVISOR = 8;

	/**
	 * The divisor that gives the extra frames reserved for replies. Their extra bytes are
	 * half that fraction.
	 */
	private static final int REPLY_DIVISOR = 8;

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition room = this.lock.newCondition();

	private final Queue<byte[]> control = new ArrayDeque<>();

	private final Map<String, byte[]> states = new LinkedHashMap<>();

	private final Queue<byte[]> data = new ArrayDeque<>();

	/** The unwritten data frames whose senders could wait, in order. */
	private final Queue<byte[]> patient = new ArrayDeque<>();

	private volatile long patientBytes;

	private final int maxFrames;

	private final long maxBytes;

	private final ByteBudget.Account memory;

	private final ByteBudget.Account controlMemory;

	private long bytes;

	private long controlBytes;

	/**
	 * The data frame being written.
	 */
	private byte @Nullable [] current;

	/**
	 * The control frame being written, possibly between the fragments of a data frame.
	 */
	private byte @Nullable [] currentControl;

	private volatile boolean closed;

	/**
	 * Create an empty queue.
	 * @param maxFrames the maximum number of queued data frames
	 * @param maxBytes the queued bytes above which data is refused; a single frame of
	 * this size fits
	 * @param memory this link's account in the shared data budget
	 * @param controlMemory this link's account in the shared control budget
	 */
	public OutgoingFrames(int maxFrames, long maxBytes, ByteBudget.Account memory, ByteBudget.Account controlMemory) {
		this.memory = memory;
		this.controlMemory = controlMemory;
		this.maxFrames = maxFrames;
		this.maxBytes = maxBytes + FRAME_OVERHEAD_BYTES;
	}

	/**
	 * Queue a data frame without blocking.
	 * @param frame the frame
	 * @return {@code false} if the queue is closed or full
	 */
	public boolean offer(byte[] frame) {
		return locked(
				() -> !this.closed && hasRoom(frame) && this.memory.reserve(cost(frame)) && add(this.data, frame));
	}

	/**
	 * Queue a reply behind all other data, without blocking. Replies have reserved
	 * capacity, so they fit when other data would have to wait.
	 * @param frame the frame
	 * @return {@code false} if the queue is closed or full
	 */
	public boolean offerReply(byte[] frame) {
		return locked(() -> !this.closed && this.data.size() < this.maxFrames + this.maxFrames / REPLY_DIVISOR
				&& this.bytes + cost(frame) <= this.maxBytes + this.maxBytes / (2 * REPLY_DIVISOR)
				&& this.memory.reserve(cost(frame)) && add(this.data, frame));
	}

	/**
	 * Return whether a data frame would currently be refused for lack of space.
	 * @param frame the frame
	 * @return {@code true} if the queue is open and the frame does not fit
	 */
	public boolean isFullFor(byte[] frame) {
		return locked(() -> !this.closed && (!hasRoom(frame) || this.memory.isFullFor(cost(frame))));
	}

	/**
	 * Queue a data frame, waiting for space if necessary. The senders that can wait fill
	 * only half of the queue, and leave the rest to those that cannot.
	 * @param frame the frame
	 * @param nanos how long to wait, in nanoseconds
	 * @return {@code false} if the queue is closed or no space became free in time
	 */
	public boolean offer(byte[] frame, long nanos) throws InterruptedException {
		if (nanos <= 0) {
			return offer(frame);
		}
		long begin = System.nanoTime();
		while (awaitRoom(frame, nanos - (System.nanoTime() - begin))) {
			// Reserve shared memory only once this queue has space, so that other links
			// can send meanwhile
			if (!this.memory.reserve(cost(frame), nanos - (System.nanoTime() - begin), () -> !this.closed,
					() -> this.patientBytes > 0)) {
				return false;
			}
			if (addReserved(frame)) {
				return true;
			}
		}
		return false;
	}

	private boolean awaitRoom(byte[] frame, long nanos) throws InterruptedException {
		this.lock.lockInterruptibly();
		try {
			long left = nanos;
			while (!this.closed && !hasSpareRoom(frame) && left > 0) {
				left = this.room.awaitNanos(left);
			}
			return !this.closed && hasSpareRoom(frame);
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean addReserved(byte[] frame) {
		boolean added = locked(() -> !this.closed && hasSpareRoom(frame) && addPatient(frame));
		if (!added) {
			this.memory.release(cost(frame));
		}
		return added;
	}

	/**
	 * Queue a control frame ahead of data, without blocking.
	 * @param frame the frame
	 * @return {@code false} if the queue is closed or full
	 */
	public boolean offerControl(byte[] frame) {
		return locked(() -> reserveControl(frame) && add(this.control, frame));
	}

	private boolean reserveControl(byte[] frame) {
		return !this.closed && this.bytes + cost(frame) <= this.maxBytes + this.maxBytes / CONTROL_DIVISOR
				&& resizeControl(cost(frame));
	}

	/**
	 * Queue a control frame only if no other frame is queued. Does not block.
	 * @param frame the frame
	 */
	void offerIfEmpty(byte[] frame) {
		locked(() -> this.control.isEmpty() && this.states.isEmpty() && this.data.isEmpty() && offerControl(frame));
	}

	/**
	 * Return whether no frame is queued or being written.
	 */
	boolean isEmpty() {
		return locked(() -> this.bytes == 0);
	}

	private boolean resizeControl(long more) {
		long shared = Math.max(PER_LINK_CONTROL_BYTES, this.controlBytes + more)
				- Math.max(PER_LINK_CONTROL_BYTES, this.controlBytes);
		if (shared < 0) {
			this.controlMemory.release(-shared);
		}
		else if (shared > 0 && !this.controlMemory.reserve(shared)) {
			return false;
		}
		this.controlBytes += more;
		return true;
	}

	private static long cost(byte[] frame) {
		return (long) frame.length + FRAME_OVERHEAD_BYTES;
	}

	/**
	 * Queue a state frame ahead of data, replacing any queued frame with the same name.
	 * There is always space for one frame per name. Does not block.
	 * @param name the name
	 * @param frame the frame
	 * @return {@code false} if the queue is closed
	 */
	public boolean offerState(String name, byte[] frame) {
		return locked(() -> {
			if (this.closed) {
				return false;
			}
			byte[] earlier = this.states.put(name, frame);
			this.bytes += cost(frame) - ((earlier != null) ? cost(earlier) : 0);
			return true;
		});
	}

	private boolean locked(BooleanSupplier action) {
		this.lock.lock();
		try {
			return action.getAsBoolean();
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean hasRoom(byte[] frame) {
		return this.data.size() < this.maxFrames && this.bytes + cost(frame) <= this.maxBytes;
	}

	private boolean hasSpareRoom(byte[] frame) {
		boolean half = this.patient.size() < this.maxFrames / 2 && this.patientBytes + cost(frame) <= this.maxBytes / 2;
		return (half || this.patient.isEmpty()) && hasRoom(frame);
	}

	private boolean addPatient(byte[] frame) {
		this.patient.add(frame);
		this.patientBytes += cost(frame);
		return add(this.data, frame);
	}

	private boolean add(Queue<byte[]> queue, byte[] frame) {
		queue.add(frame);
		this.bytes += cost(frame);
		return true;
	}

	/**
	 * Take the next frame, if any. It counts against the limits until it is
	 * {@link #written}.
	 * @return the frame, or {@code null}
	 */
	byte @Nullable [] poll() {
		this.lock.lock();
		try {
			byte[] frame = nextPriority();
			if (frame == null) {
				frame = this.data.poll();
				this.current = frame;
			}
			return frame;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Take the next control or state frame, if any. It counts against the limits until it
	 * is {@link #written}.
	 * @return the frame, or {@code null}
	 */
	byte @Nullable [] pollPriority() {
		this.lock.lock();
		try {
			return nextPriority();
		}
		finally {
			this.lock.unlock();
		}
	}

	private byte @Nullable [] nextPriority() {
		byte[] frame = this.control.poll();
		this.currentControl = frame;
		Iterator<byte[]> states = this.states.values().iterator();
		if (frame == null && states.hasNext()) {
			frame = states.next();
			states.remove();
		}
		return frame;
	}

	/**
	 * Release the memory of a polled frame.
	 * @param frame the frame
	 */
	void written(byte[] frame) {
		this.lock.lock();
		try {
			this.bytes -= cost(frame);
			if (frame == this.patient.peek()) {
				this.patientBytes -= cost(this.patient.remove());
			}
			if (frame == this.current) {
				this.current = null;
				this.memory.release(cost(frame));
			}
			else if (frame == this.currentControl) {
				this.currentControl = null;
				resizeControl(-cost(frame));
			}
			this.room.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Close the queue and discard its frames.
	 */
	public void close() {
		this.lock.lock();
		try {
			this.closed = true;
			for (byte[] frame : this.control) {
				resizeControl(-cost(frame));
			}
			this.control.clear();
			this.states.clear();
			for (byte[] frame : this.data) {
				this.memory.release(cost(frame));
			}
			this.data.clear();
			this.patient.clear();
			this.memory.wakeUp();
			this.room.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

}
