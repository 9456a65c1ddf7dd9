package io.macula.gossip.distribution.link;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLException;

import io.macula.gossip.MessageTooLargeException;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.FanOutExecutor;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.frame.FrameWriter;
import io.macula.gossip.distribution.frame.IdleTimeoutInput;
import io.macula.gossip.distribution.frame.IncomingFrames;
import io.macula.gossip.distribution.frame.OutgoingFrames;
import io.macula.gossip.distribution.frame.ProgressTrackingOutput;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.etf.MalformedTermException;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * An established connection to another node. It carries frames with a four-byte length;
 * an empty frame is a tick.
 * <p>
 * One thread reads. It also triggers the ticks, and closes the link when nothing has
 * arrived for the whole tick time. The node's timer closes it when the reader or the
 * writer is stuck. While frames are queued, a thread of the node's writer pool writes
 * them. Thread-safe; only sending with a timeout blocks.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Protocol between Connected
 * Nodes".
 */
public final class Link {

	private static final Log logger = LogFactory.getLog(Link.class);

	/**
	 * How long the reader may go on after a write has failed. A leader that was paused
	 * waits longer than this for its links to close.
	 */
	private static final Duration READ_AFTER_FAILED_WRITE = Duration.ofSeconds(1);

	/**
	 * A node that only receives must tick before the sender takes the link as stalled.
	 */
	private static final long MAX_TICK_AFTER_NANOS = TimeUnit.SECONDS.toNanos(4);

	private final HandshakeNode peer;

	private final Cookie cookie;

	private final Connection connection;

	private final Duration tickTime;

	private final DistributionLimits limits;

	private final LinkReceiver receiver;

	private final OutgoingFrames outgoing;

	private final ProgressTrackingOutput output;

	private final FrameWriter writer;

	private final IdleTimeoutInput input;

	private final IncomingFrames incoming;

	private final AtomicReference<@Nullable CompletableFuture<Void>> nextActivity = new AtomicReference<>();

	private final RemoteMonitors remoteMonitors = new RemoteMonitors();

	private final AtomicReference<byte @Nullable []> deferredControl = new AtomicReference<>();

	private final WriteTask writeTask = new WriteTask();

	private volatile @Nullable Executor writers;

	private volatile boolean writerUnavailable;

	/** The stall checks since a read last returned or timed out. */
	private final AtomicInteger readerStalls = new AtomicInteger();

	private volatile long receivedAt = System.nanoTime();

	private final AtomicReference<@Nullable String> closeReason = new AtomicReference<>();

	private final CountDownLatch readerEnd = new CountDownLatch(1);

	/**
	 * Create a link that is not yet reading or writing.
	 * @param peer the remote node
	 * @param cookie the cookie that both nodes authenticated with
	 * @param connection the connection, positioned just after the handshake
	 * @param settings the tick time and resource limits
	 * @param receiver receives incoming messages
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
		// The reader checks at least once per quarter, so ticks are at most 1.5 quarters
		// apart
		this.writer = new FrameWriter(this.outgoing, this.output, Math.min(quarter / 2, MAX_TICK_AFTER_NANOS),
				peer.supportsFragments());
		this.input = new IdleTimeoutInput(connection.input(), this::onReceived, this::checkProgress);
		this.incoming = new IncomingFrames(this.input, this.limits.frameBytes(), this.tickTime,
				receiver.memory().incoming(), (beginning, reason) -> receiver.dropped(this, beginning, reason),
				peer.supportsFragments());
	}

	public HandshakeNode peer() {
		return this.peer;
	}

	public Cookie cookie() {
		return this.cookie;
	}

	public NodeName name() {
		return this.peer.name();
	}

	public InetAddress remote() {
		return this.connection.remote();
	}

	public NodeLink toNodeLink() {
		return new NodeLink(name(), this.peer.creation(), remote(), this.peer.isHidden(), this.peer.sendsMetadata(),
				this.peer.supportsReadiness(), this.cookie, this.peer.environment(), this.connection.isEncrypted());
	}

	/**
	 * Return the monitors and process links that the peer has set on local processes.
	 */
	public RemoteMonitors remoteMonitors() {
		return this.remoteMonitors;
	}

	public boolean isOpen() {
		return this.closeReason.get() == null;
	}

	/**
	 * Start the reader thread, or close the link if that fails.
	 * @param threads creates the reader thread
	 * @param writers runs the writes, of which one that blocks must delay no other
	 */
	public void start(OwnedThreads threads, Executor writers) {
		this.writers = writers;
		boolean started = false;
		try {
			threads.start("gossip-link-" + this.peer.name(), this::read);
			started = true;
			startWriter();
		}
		finally {
			if (!started) {
				this.closeReason.compareAndSet(null, "the link's thread could not be started");
				readerEnded();
			}
		}
	}

	/**
	 * Queue a message without blocking.
	 * @param frame the message, without its length prefix
	 * @return {@code false} if the link is closed or the queue is full
	 * @throws MessageTooLargeException if the message exceeds the link's size limit
	 */
	public boolean send(byte[] frame) {
		requireFits(frame);
		return isOpen() && queued(this.outgoing.offer(frame));
	}

	/**
	 * Queue a reply behind the pending messages, without blocking. Replies have reserved
	 * capacity, so they fit when an ordinary message would have to wait.
	 * @param frame the message, without its length prefix
	 * @return {@code false} if the link is closed or the queue is full
	 * @throws MessageTooLargeException if the message exceeds the link's size limit
	 */
	public boolean sendReply(byte[] frame) {
		requireFits(frame);
		return isOpen() && queued(this.outgoing.offerReply(frame));
	}

	public boolean isFullFor(byte[] frame) {
		return this.outgoing.isFullFor(frame);
	}

	/**
	 * Queue a message, waiting for space if necessary.
	 * @param frame the message, without its length prefix
	 * @param nanos how long to wait, in nanoseconds
	 * @return {@code false} if the link is closed or no space became free in time
	 * @throws MessageTooLargeException if the message exceeds the link's size limit
	 */
	public boolean send(byte[] frame, long nanos) throws InterruptedException {
		requireFits(frame);
		return isOpen() && queued(this.outgoing.offer(frame, nanos));
	}

	/**
	 * Queue a control message ahead of pending data. Closes the link if the queue is
	 * full, which means that the peer sends requests faster than it reads the responses.
	 * @param frame the message, without its length prefix
	 * @return whether the link is still open
	 */
	public boolean sendControl(byte[] frame) {
		queueControl(frame);
		startWriter();
		return isOpen();
	}

	/**
	 * Queue a control message and a message behind it, for one write. A deferred control
	 * message goes first.
	 * @return {@code false} if the link is closed or the queue is full
	 * @throws MessageTooLargeException if the message exceeds the link's size limit
	 */
	public boolean send(byte[] control, byte[] frame) {
		requireFits(frame);
		queueControl(this.deferredControl.getAndSet(null));
		queueControl(control);
		return send(frame);
	}

	/**
	 * Keep a control message that can wait for any time, so that it needs no write of its
	 * own. Only the last one is kept.
	 */
	public void deferControl(byte[] frame) {
		byte[] previous = this.deferredControl.getAndSet(frame);
		if (previous != null) {
			sendControl(previous);
		}
	}

	private void queueControl(byte @Nullable [] frame) {
		if (frame != null && isOpen() && !this.outgoing.offerControl(frame)) {
			abort("the send queue is full: the other node is not reading the responses to its requests");
		}
	}

	/**
	 * Queue a state update ahead of pending data. It replaces any update for the same
	 * process that is still queued.
	 * @param process the process name
	 * @param frame the message, without its length prefix
	 * @return whether the link was open
	 * @throws MessageTooLargeException if the message exceeds the link's size limit
	 */
	public boolean sendState(String process, byte[] frame) {
		requireFits(frame);
		return isOpen() && queued(this.outgoing.offerState(process, frame));
	}

	/**
	 * Check that a message is within the link's size limit.
	 * @param frame the message, without its length prefix
	 * @throws MessageTooLargeException if the message exceeds the link's size limit
	 */
	public void requireFits(byte[] frame) {
		if (frame.length > this.limits.maxSendBytes()) {
			throw new MessageTooLargeException(name(), frame.length, this.limits.maxSendBytes());
		}
	}

	/**
	 * Return a future that completes at the peer's next sign of life: bytes arrive, or
	 * the peer reads data that was blocked. It completes on one of the link's threads, so
	 * callbacks must not block.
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

	/**
	 * Send a tick.
	 * @return whether an answer would be read. The reader may be waiting for memory.
	 */
	public boolean tick() {
		this.writer.tick();
		startWriter();
		return this.input.isReading();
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

	/**
	 * Return whether the link has nothing left to write.
	 */
	boolean isFlushed() {
		return !isOpen() || this.writer.isIdle();
	}

	/**
	 * Close the link. Only the first reason is kept.
	 */
	public void close(String reason) {
		end(reason, this.connection::close);
	}

	/**
	 * Close the link gracefully, after the data already written. Further input is read
	 * and discarded until the peer or {@link #release()} closes the connection.
	 */
	void finish(String reason) {
		end(reason, this.connection::shutdownOutput);
	}

	boolean isReleased() {
		return this.connection.isClosed();
	}

	/**
	 * Return whether this host has lost the link's local address, so that no data can
	 * reach the peer.
	 */
	boolean hasLostLocalAddress() {
		return this.connection.hasLostLocalAddress();
	}

	/**
	 * Close the connection of a link that has already ended.
	 */
	void release() {
		this.connection.close();
	}

	/**
	 * Close the link to an unresponsive node by resetting the connection. Only the first
	 * reason is kept.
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
				this.incoming.next(this.writer::replyToTick, (message, reservation) -> {
					if (isOpen()) {
						this.receiver.received(this, message, reservation);
					}
				});
				ensureWritten();
			}
			this.incoming.skipRest();
		}
		catch (EOFException ex) {
			close(this.peer.sendsMetadata() ? DistributionListener.CONNECTION_ENDED
					: "the other node closed the connection");
		}
		catch (SocketTimeoutException ex) {
			abort("nothing was received for %d ms".formatted(this.tickTime.toMillis()));
		}
		catch (MalformedTermException | ProtocolException ex) {
			close("received an unreadable message: " + LogText.messageOf(ex));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			close("the link's thread was interrupted");
		}
		catch (IOException ex) {
			close(describe(ex));
		}
		catch (RuntimeException | Error ex) {
			failed("failed to process a received message", ex);
		}
		finally {
			readerEnded();
		}
	}

	/**
	 * Clean up and notify the receiver, because the thread that closed the link may have
	 * failed before doing so.
	 */
	private void readerEnded() {
		close("the link's reader thread ended");
		release();
		this.readerEnd.countDown();
		this.outgoing.close();
		this.receiver.closed(this, String.valueOf(this.closeReason.get()));
	}

	/**
	 * Abort the link if one of its threads is stuck. Called by one other thread, each
	 * quarter of the tick time: in a TLS key update, the reader blocks behind the writer
	 * or in a write of its own.
	 */
	public void checkForStall() {
		if (this.output.stalls() >= IdleTimeoutInput.QUARTERS) {
			abort("the other node read no data for %d ms".formatted(this.tickTime.toMillis()));
		}
		// The reader may wait one tick time for memory
		if (this.readerStalls.incrementAndGet() > 2 * IdleTimeoutInput.QUARTERS) {
			abort("the link's reader was blocked for %d ms".formatted(2 * this.tickTime.toMillis()));
		}
	}

	/**
	 * Drop messages that arrive too slowly, and send a tick if one is due.
	 */
	private void checkProgress() {
		this.readerStalls.lazySet(0);
		this.incoming.dropSlowFrames();
		this.writer.tickIfDue();
		ensureWritten();
	}

	private boolean queued(boolean queued) {
		startWriter();
		return queued;
	}

	private void startWriter() {
		Executor writers = this.writers;
		if (writers != null && isOpen() && this.writer.claim()) {
			try {
				writers.execute(this.writeTask);
			}
			catch (RuntimeException | Error ex) {
				this.writeTask.refused();
				ThreadFaults.recordIfError(ex);
			}
		}
	}

	/**
	 * When the process can start no more threads, the reader writes, so that probes are
	 * still answered.
	 */
	private void ensureWritten() {
		startWriter();
		if (this.writerUnavailable) {
			this.writerUnavailable = false;
			if (this.writer.claim()) {
				write(Duration.ZERO);
			}
		}
	}

	private void write(Duration readerTimeout) {
		try {
			this.writer.run(this::isOpen);
		}
		catch (IOException ex) {
			awaitReader(readerTimeout);
			close(describe(ex));
		}
		catch (RuntimeException | Error ex) {
			failed("failed to write a message", ex);
		}
	}

	/**
	 * A peer that has closed the connection fails a write, although its last messages,
	 * such as the leave message, have arrived and are still unread.
	 */
	private void awaitReader(Duration timeout) {
		try {
			if (isOpen()) {
				this.readerEnd.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Which socket error a lost connection causes depends on the thread that notices it
	 * first, so only a failure of TLS itself is worth naming.
	 */
	private String describe(IOException failure) {
		if (logger.isDebugEnabled()) {
			logger.debug("The %s has failed".formatted(this), failure);
		}
		Throwable cause = failure;
		while (cause instanceof SSLException && cause.getCause() instanceof IOException inner) {
			cause = inner;
		}
		return (this.peer.sendsMetadata() && !(cause instanceof SSLException)) ? DistributionListener.CONNECTION_ENDED
				: "the connection failed: " + LogText.messageOf(failure);
	}

	private void failed(String what, Throwable failure) {
		ThreadFaults.recordIfError(failure);
		close(what + ": " + failure);
		logger.error("Closed the %s: %s".formatted(this, what), failure);
	}

	@Override
	public String toString() {
		return "link to " + this.peer.name();
	}

	private final class WriteTask implements FanOutExecutor.Refusable {

		@Override
		public void run() {
			write(READ_AFTER_FAILED_WRITE);
		}

		@Override
		public void refused() {
			Link.this.writerUnavailable = true;
			Link.this.writer.release();
		}

	}

}
