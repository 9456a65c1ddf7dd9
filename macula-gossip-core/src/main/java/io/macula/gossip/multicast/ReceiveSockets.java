package io.macula.gossip.multicast;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.multicast.GroupChannel.Handler;
import org.jspecify.annotations.Nullable;

/**
 * Reads from all receiving sockets through one selector. Sockets are read in rotation, so
 * a busy one cannot starve the others. A socket that fails is suspended briefly, while
 * the others are still read. So is a group's socket in a large cluster, which is then
 * read in batches. Thread-safe.
 */
final class ReceiveSockets implements Closeable {

	/**
	 * Maximum number of datagrams read from one socket before moving on to the next.
	 */
	private static final int MAX_BATCH = 64;

	private static final Duration SUSPENSION = Duration.ofMillis(500);

	/** How long a flood is expected to go on. */
	private static final Duration FLOOD = Duration.ofSeconds(5);

	private final Selector selector;

	private final Reader reader;

	private final Function<InetSocketAddress, Origin> origins;

	private final Object receiveLock = new Object();

	/**
	 * When each suspended socket is read again.
	 */
	private final Map<SelectionKey, Long> suspended = new HashMap<>();

	/**
	 * Until then datagrams do not wait, because a flood would overflow the buffer.
	 */
	private long floodedUntil = System.nanoTime();

	/**
	 * The socket of the datagram being handled. Confined to the receiving thread.
	 */
	private @Nullable Registration current;

	/**
	 * Create an empty set.
	 * @param origins maps a source address to its origin
	 * @throws IOException if the selector cannot be opened
	 */
	ReceiveSockets(Function<InetSocketAddress, Origin> origins) throws IOException {
		this(origins, DatagramChannel::receive);
	}

	ReceiveSockets(Function<InetSocketAddress, Origin> origins, Reader reader) throws IOException {
		this.origins = origins;
		this.reader = reader;
		this.selector = Selector.open();
	}

	/**
	 * Register a socket and start receiving from it.
	 * @param arrival how datagrams arrive at this socket
	 * @param sourceFilter accepts source addresses; the rejected datagrams are unwanted
	 * or also arrive at another socket
	 */
	void add(DatagramChannel channel, Arrival arrival, Predicate<InetAddress> sourceFilter) throws IOException {
		channel.register(this.selector, SelectionKey.OP_READ, new Registration(arrival, sourceFilter,
				(destination, datagram) -> channel.send(ByteBuffer.wrap(datagram), destination), backlog(channel)));
		this.selector.wakeup();
	}

	/**
	 * Register a socket, but leave its datagrams queued until {@link #read} is called.
	 * @param replies sends replies to the datagrams that arrive at this socket
	 */
	void addPaused(DatagramChannel channel, Arrival arrival, Predicate<InetAddress> sourceFilter, ReplyPath replies)
			throws IOException {
		channel.register(this.selector, 0, new Registration(arrival, sourceFilter, replies, backlog(channel)));
	}

	/**
	 * Start receiving from a registered socket, including its queued datagrams.
	 * @return whether the socket was paused, in which case the caller must call
	 * {@link #wakeUp()}
	 */
	boolean read(DatagramChannel channel) {
		SelectionKey key = channel.keyFor(this.selector);
		if (key == null || !key.isValid() || key.interestOps() != 0) {
			return false;
		}
		enable(key);
		return true;
	}

	/**
	 * Return the reply path of the datagram being handled.
	 */
	ReplyPath replyPath() {
		Registration registration = this.current;
		if (registration == null) {
			throw new IllegalStateException("No datagram is being processed");
		}
		return registration.replies();
	}

	/**
	 * Wait for datagrams; see {@link GroupChannel#receive}.
	 */
	@Nullable IOException receive(ByteBuffer buffer, Duration timeout, Handler handler) throws IOException {
		try {
			synchronized (this.receiveLock) {
				return receiveOnce(buffer, timeout, handler);
			}
		}
		catch (ClosedSelectorException ex) {
			throw new ClosedChannelException();
		}
	}

	void wakeUp() {
		this.selector.wakeup();
	}

	@Override
	public void close() throws IOException {
		this.selector.close();
	}

	private @Nullable IOException receiveOnce(ByteBuffer buffer, Duration timeout, Handler handler) throws IOException {
		this.selector.select(timeoutMillis(timeout));
		if (resumeDue()) {
			this.selector.selectNow();
		}
		IOException failure = null;
		Iterator<SelectionKey> ready = this.selector.selectedKeys().iterator();
		while (ready.hasNext()) {
			SelectionKey key = ready.next();
			ready.remove();
			try {
				drain(key, buffer, handler);
			}
			catch (ClosedChannelException | CancelledKeyException ex) {
				// The socket's interface was removed
			}
			catch (IOException ex) {
				failure = ex;
				// One that keeps failing is always ready, and would cause a busy loop
				suspend(key, SUSPENSION.toNanos());
			}
		}
		return failure;
	}

	private void drain(SelectionKey key, ByteBuffer buffer, Handler handler) throws IOException {
		DatagramChannel channel = (DatagramChannel) key.channel();
		Registration registration = (Registration) key.attachment();
		for (int i = 0; i < MAX_BATCH; i++) {
			InetSocketAddress source = (InetSocketAddress) this.reader.read(channel, buffer.clear());
			if (source == null) {
				if (registration.arrival() == Arrival.GROUP) {
					deferNextRead(key, registration.backlog(), handler.readDelayNanos());
				}
				registration.backlog().clear();
				return;
			}
			registration.backlog().add(buffer.position());
			if (registration.backlog().exceedsBuffer()) {
				handler.overloaded();
			}
			if (registration.sourceFilter().test(source.getAddress())) {
				this.current = registration;
				handler.received(buffer, source, registration.arrival(), this.origins.apply(source));
			}
		}
	}

	/**
	 * Let the next datagrams queue up, because a wake-up costs far more than a datagram.
	 */
	private void deferNextRead(SelectionKey key, Backlog backlog, long nanos) {
		long now = System.nanoTime();
		if (backlog.exceedsHalfTheBuffer()) {
			this.floodedUntil = now + FLOOD.toNanos();
		}
		else if (nanos > 0 && now - this.floodedUntil >= 0) {
			suspend(key, nanos);
		}
	}

	private void suspend(SelectionKey key, long nanos) {
		this.suspended.put(key, System.nanoTime() + nanos);
		if (key.isValid()) {
			key.interestOps(0);
		}
	}

	private boolean resumeDue() {
		long now = System.nanoTime();
		return this.suspended.entrySet().removeIf((entry) -> {
			boolean due = now - entry.getValue() >= 0;
			if (due) {
				enable(entry.getKey());
			}
			return due;
		});
	}

	private long timeoutMillis(Duration wanted) {
		long millis = wanted.toMillis();
		for (long until : this.suspended.values()) {
			millis = Math.min(millis, Math.max(0, TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime())) + 1);
		}
		return millis;
	}

	private static Backlog backlog(DatagramChannel channel) throws IOException {
		return new Backlog(channel.getOption(StandardSocketOptions.SO_RCVBUF));
	}

	private static void enable(SelectionKey key) {
		try {
			key.interestOps(SelectionKey.OP_READ);
		}
		catch (CancelledKeyException ex) {
			// The socket's interface was removed
		}
	}

	/**
	 * Reads one datagram.
	 */
	interface Reader {

		/**
		 * Read a datagram.
		 * @return its source address, or {@code null} if no datagram is available
		 */
		@Nullable SocketAddress read(DatagramChannel channel, ByteBuffer buffer) throws IOException;

	}

	/**
	 * Sends a reply by the path on which the original datagram arrived.
	 */
	interface ReplyPath {

		void send(InetSocketAddress destination, byte[] datagram) throws IOException;

	}

	/**
	 * The state attached to one registered socket.
	 *
	 * @param arrival how datagrams arrive at the socket
	 * @param sourceFilter accepts or rejects source addresses
	 * @param replies sends replies
	 * @param backlog the bytes read since the socket was last empty
	 */
	private record Registration(Arrival arrival, Predicate<InetAddress> sourceFilter, ReplyPath replies,
			Backlog backlog) {

	}

}
