package io.macula.gossip.distribution.link;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.macula.gossip.MessageTooLargeException;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.LinkThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.frame.FrameWriter;
import io.macula.gossip.distribution.frame.IncomingFrames;
import io.macula.gossip.distribution.frame.OutgoingFrames;
import io.macula.gossip.distribution.frame.IdleTimeoutInput;
import io.macula.gossip.distribution.frame.ProgressTrackingOutput;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.etf.MalformedTermException;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * A connection to another node after the handshake: messages in frames with a length of
 * four bytes, an empty frame being a tick. One thread reads, one writes; the writer sends
 * a tick when it had nothing else to send for a quarter of the tick time, or to answer
 * one; the reader closes the link when nothing came for the whole of it, or when a write
 * has not moved for as long. Safe for use by several threads; nothing blocks but sending
 * with a time to wait.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Protocol between Connected
 * Nodes".
 */
public final class Link {

	private static final Log logger = LogFactory.getLog(Link.class);

	private final HandshakeNode peer;

	private final Cookie cookie;

	private final Connection connection;

	private final Duration tickTime;

	private final DistributionLimits limits;

	private final LinkReceiver receiver;

	private final OutgoingFrames outgoing;

	private final ProgressTrackingOutput output;

	private final FrameWriter writer;

	private final IncomingFrames incoming;

	private final AtomicReference<@Nullable CompletableFuture<Void>> nextActivity = new AtomicReference<>();

	private final RemoteMonitors watches = new RemoteMonitors();

	private volatile long receivedAt = System.nanoTime();

	private final AtomicReference<@Nullable String> closeReason = new AtomicReference<>();

	/**
	 * Create a link on which nothing is read or written yet.
	 * @param peer the node at its other end
	 * @param cookie what both have proven
	 * @param connection the connection, right behind the handshake
	 * @param settings tell how long a node may be silent, and what it may cost
	 * @param receiver takes what arrives
	 */
	public Link(HandshakeNode peer, Cookie cookie, Connection connection, DistributionSettings settings,
			LinkReceiver receiver) {
		this.peer = peer;
		this.cookie = cookie;
		this.connection = connection;
		this.tickTime = settings.links().getTickTime();
		this.limits = settings.limits();
		this.receiver = receiver;
		this.outgoing = new OutgoingFrames(this.limits.queuedFrames(), this.limits.queuedBytes(),
				receiver.memory().outgoing().account(), receiver.memory().control().account());
		long quarter = this.tickTime.toNanos() / IdleTimeoutInput.QUARTERS;
		this.output = new ProgressTrackingOutput(connection.output(), quarter, this::onActivity);
		this.writer = new FrameWriter(this.outgoing, this.output, quarter, peer.takesFragments());
		this.incoming = new IncomingFrames(new IdleTimeoutInput(connection.input(), this::onReceived, this::look),
				this.limits.frameBytes(), this.tickTime, receiver.memory().incoming(),
				(beginning, reason) -> receiver.dropped(this, beginning, reason), peer.takesFragments());
	}

	public HandshakeNode peer() {
		return this.peer;
	}

	Cookie cookie() {
		return this.cookie;
	}

	public NodeName name() {
		return this.peer.name();
	}

	public InetAddress remote() {
		return this.connection.remote();
	}

	public NodeLink toNodeLink() {
		return new NodeLink(name(), this.peer.creation(), remote(), this.peer.isHidden(), this.peer.introducesItself(),
				this.peer.takesReadiness(), this.cookie, this.peer.environment());
	}

	/** Return what processes of the other node watch here. */
	public RemoteMonitors watches() {
		return this.watches;
	}

	public boolean isOpen() {
		return this.closeReason.get() == null;
	}

	/**
	 * Start to read and to write, or close the link.
	 */
	public void start(LinkThreads threads) {
		String name = "gossip-link-" + this.peer.name();
		Runnable end = this::readerEnded;
		boolean started = false;
		try {
			threads.start(name, this::read, end);
			threads.start(name, this::write, () -> close("the link's writer thread ended"));
			started = true;
		}
		finally {
			if (!started) {
				this.closeReason.compareAndSet(null, "the link's threads could not be started");
				ThreadFaults.insist(end);
			}
		}
	}

	/**
	 * Have a message written, behind those that wait. Does not wait for room.
	 * @param frame the message without its length
	 * @return whether it will be: not if the link has ended or too much waits already
	 * @throws MessageTooLargeException if it is larger than the link carries
	 */
	public boolean send(byte[] frame) {
		requireFits(frame);
		return isOpen() && this.outgoing.offer(frame);
	}

	/**
	 * Have an answer written, behind the messages that wait, even where they are so many
	 * that a further one would have to. Does not wait for room.
	 * @param frame the message without its length
	 * @return whether it will be: not if the link has ended or too much waits already
	 * @throws MessageTooLargeException if it is larger than the link carries
	 */
	public boolean sendAnswer(byte[] frame) {
		requireFits(frame);
		return isOpen() && this.outgoing.offerAnswer(frame);
	}

	public boolean isFullFor(byte[] frame) {
		return this.outgoing.isFullFor(frame);
	}

	/**
	 * Have a message written, behind those that wait, and wait for room.
	 * @param frame the message without its length
	 * @param nanos how long to wait, in nanoseconds
	 * @return whether it will be; {@code false} if the link has ended or there was no
	 * room in time
	 * @throws MessageTooLargeException if it is larger than the link carries
	 */
	public boolean send(byte[] frame, long nanos) throws InterruptedException {
		requireFits(frame);
		return isOpen() && this.outgoing.offer(frame, nanos);
	}

	/**
	 * Have written what keeps the link and its processes going, before messages that
	 * wait. Closes the link of a node that asks for more than it reads.
	 * @param frame the message without its length
	 * @return whether the link was open
	 */
	public boolean sendControl(byte[] frame) {
		if (isOpen() && !this.outgoing.offerControl(frame)) {
			abort("the send queue is full: the other node is not reading the responses to its requests");
		}
		return isOpen();
	}

	/**
	 * Have written what a process is like now, before messages that wait and instead of
	 * what was said of it before and waits as well.
	 * @param process the process
	 * @param frame the message without its length
	 * @return whether the link was open
	 * @throws MessageTooLargeException if it is larger than the link carries
	 */
	public boolean sendState(String process, byte[] frame) {
		requireFits(frame);
		return isOpen() && this.outgoing.offerState(process, frame);
	}

	/**
	 * Require that a message is no larger than the link carries.
	 * @param frame the message without its length
	 * @throws MessageTooLargeException if it is
	 */
	public void requireFits(byte[] frame) {
		if (frame.length > this.limits.sentBytes()) {
			throw new MessageTooLargeException(name(), frame.length, this.limits.sentBytes());
		}
	}

	/**
	 * Return a future that completes when the other node next shows that it is alive:
	 * bytes arrive, or it reads data that had to wait. Completed on a thread of the link,
	 * which must not be held up.
	 */
	public CompletableFuture<Void> nextActivity() {
		return Objects.requireNonNull(
				this.nextActivity.updateAndGet((next) -> (next != null) ? next : new CompletableFuture<>()));
	}

	/**
	 * Return the time since the last byte arrived.
	 */
	public Duration silence() {
		return Duration.ofNanos(System.nanoTime() - this.receivedAt);
	}

	private void onReceived() {
		this.receivedAt = System.nanoTime();
		onActivity();
	}

	private void onActivity() {
		CompletableFuture<Void> next = this.nextActivity.getAndSet(null);
		if (next != null) {
			next.complete(null);
		}
	}

	/** Say whether nothing waits to be written any more. */
	boolean isWritten() {
		return !isOpen() || this.writer.isIdle();
	}

	/**
	 * Close the link. The first reason counts.
	 */
	public void close(String reason) {
		end(reason, this.connection::close);
	}

	/**
	 * End the link behind what was written. What the other node still sends is read and
	 * dropped, until it closes the connection or {@link #release()} does.
	 */
	void finish(String reason) {
		end(reason, this.connection::endOutput);
	}

	boolean isReleased() {
		return this.connection.isClosed();
	}

	/**
	 * Say whether nothing gets through to the other node any more, as the system tells.
	 */
	boolean isCutOff() {
		return this.connection.isCutOff();
	}

	/** Close the connection of a link that has ended. */
	void release() {
		this.connection.close();
	}

	/**
	 * Close the link to a node that does not answer. The first reason counts.
	 */
	public void abort(String reason) {
		end(reason, this.connection::abort);
	}

	private void end(String reason, Runnable close) {
		if (this.closeReason.compareAndSet(null, reason)) {
			close.run();
			this.outgoing.close();
			this.receiver.closed(this, reason);
		}
	}

	private void read() {
		try (this.incoming) {
			this.connection.readTimeout().set((int) Math.max(1, this.tickTime.toMillis() / IdleTimeoutInput.QUARTERS));
			while (isOpen()) {
				this.incoming.next(this.writer::answerTick, (message, share) -> {
					if (isOpen()) {
						this.receiver.received(this, message, share);
					}
				});
			}
			this.incoming.skipRest();
		}
		catch (EOFException ex) {
			close("the other node closed the connection");
		}
		catch (SocketTimeoutException ex) {
			abort("nothing was received for %d ms".formatted(this.tickTime.toMillis()));
		}
		catch (MalformedTermException | ProtocolException ex) {
			close("received an unreadable message: " + ex.getMessage());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			close("the link's thread was interrupted");
		}
		catch (IOException ex) {
			close("the connection failed: " + ex.getMessage());
		}
		catch (RuntimeException | Error ex) {
			failed("failed to process a received message", ex);
		}
	}

	/**
	 * Whoever closed it may have had no memory to tell so.
	 */
	private void readerEnded() {
		close("the link's reader thread ended");
		release();
		this.outgoing.close();
		this.receiver.closed(this, String.valueOf(this.closeReason.get()));
	}

	/**
	 * Drop messages that come too slowly, and the link if what it is sent does not move.
	 */
	private void look() {
		if (this.output.stalls() >= IdleTimeoutInput.QUARTERS) {
			abort("the other node read no data for %d ms".formatted(this.tickTime.toMillis()));
		}
		this.incoming.letSlowOnesGo();
	}

	private void write() {
		try {
			this.writer.run(this::isOpen);
		}
		catch (IOException ex) {
			close("the connection failed: " + ex.getMessage());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			close("the link's thread was interrupted");
		}
		catch (RuntimeException | Error ex) {
			failed("failed to write a message", ex);
		}
	}

	private void failed(String what, Throwable failure) {
		ThreadFaults.survived(failure);
		close(what + ": " + failure);
		logger.error("Closed the %s: %s".formatted(this, what), failure);
	}

	@Override
	public String toString() {
		return "link to " + this.peer.name();
	}

}
