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
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.multicast.GroupChannel.Handler;
import org.jspecify.annotations.Nullable;

/**
 * Reads from all receiving sockets through one selector. Sockets are read in rotation, so
 * a busy one cannot starve the others. A socket that fails is suspended briefly, while
 * the others are still read. Thread-safe.
 */
final class ReceiveSockets implements Closeable {

	/**
	 * Maximum number of datagrams read from one socket before moving on to the next.
	 */
	private static final int MAX_IN_A_ROW = 64;

	private static final Duration REST = Duration.ofMillis(500);

	private final Selector selector;

	private final Reader reader;

	private final Function<InetSocketAddress, Origin> origins;

	private final Object receiving = new Object();

	private final List<SelectionKey> resting = new ArrayList<>();

	private long restUntil;

	/**
	 * The socket of the datagram being handled. Confined to the receiving thread.
	 */
	private @Nullable Inbox handingOver;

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
	 * @param from accepts source addresses; the rejected datagrams are unwanted or also
	 * arrive at another socket
	 */
	void add(DatagramChannel channel, Arrival arrival, Predicate<InetAddress> from) throws IOException {
		channel.register(this.selector, SelectionKey.OP_READ, new Inbox(arrival, from,
				(destination, datagram) -> channel.send(ByteBuffer.wrap(datagram), destination), backlog(channel)));
		this.selector.wakeup();
	}

	/**
	 * Register a socket, but leave its datagrams queued until {@link #read} is called.
	 * @param answers sends replies to the datagrams that arrive at this socket
	 */
	void addWaiting(DatagramChannel channel, Arrival arrival, Predicate<InetAddress> from, Answers answers)
			throws IOException {
		channel.register(this.selector, 0, new Inbox(arrival, from, answers, backlog(channel)));
	}

	/**
	 * Start receiving from a registered socket, including its queued datagrams.
	 * @return whether the socket was paused, in which case the caller must call {@link
	 * #wakeUp()}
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
	 * Reply to the datagram being handled; see {@link GroupChannel#answer}.
	 */
	void answer(InetSocketAddress source, byte[] datagram) throws IOException {
		replyPath().send(source, datagram);
	}

	/**
	 * Return the reply path of the datagram being handled.
	 */
	Answers replyPath() {
		Inbox inbox = this.handingOver;
		if (inbox == null) {
			throw new IllegalStateException("No datagram is being processed");
		}
		return inbox.answers();
	}

	/**
	 * Wait for datagrams; see {@link GroupChannel#receive}.
	 */
	@Nullable IOException receive(ByteBuffer buffer, Duration patience, Handler handler) throws IOException {
		try {
			synchronized (this.receiving) {
				return receiveOnce(buffer, patience, handler);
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

	private @Nullable IOException receiveOnce(ByteBuffer buffer, Duration patience, Handler handler)
			throws IOException {
		this.selector.select(patience(patience).toMillis());
		if (!this.resting.isEmpty() && System.nanoTime() - this.restUntil >= 0) {
			this.resting.forEach(ReceiveSockets::enable);
			this.resting.clear();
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
				rest(key);
			}
		}
		return failure;
	}

	private void drain(SelectionKey key, ByteBuffer buffer, Handler handler) throws IOException {
		DatagramChannel channel = (DatagramChannel) key.channel();
		Inbox inbox = (Inbox) key.attachment();
		for (int i = 0; i < MAX_IN_A_ROW; i++) {
			InetSocketAddress source = (InetSocketAddress) this.reader.read(channel, buffer.clear());
			if (source == null) {
				inbox.backlog().clear();
				return;
			}
			inbox.backlog().add(buffer.position());
			if (inbox.backlog().exceedsBuffer()) {
				handler.overloaded();
			}
			if (inbox.from().test(source.getAddress())) {
				this.handingOver = inbox;
				handler.received(buffer, source, inbox.arrival(), this.origins.apply(source));
			}
		}
	}

	/**
	 * Suspend a failed socket. One that keeps failing is always ready, and would cause a
	 * busy loop.
	 */
	private void rest(SelectionKey key) {
		if (this.resting.isEmpty()) {
			this.restUntil = System.nanoTime() + REST.toNanos();
		}
		this.resting.add(key);
		if (key.isValid()) {
			key.interestOps(0);
		}
	}

	private Duration patience(Duration wanted) {
		return (this.resting.isEmpty() || wanted.compareTo(REST) < 0) ? wanted : REST;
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
	interface Answers {

		void send(InetSocketAddress destination, byte[] datagram) throws IOException;

	}

	/**
	 * The state attached to one registered socket.
	 *
	 * @param arrival how datagrams arrive at the socket
	 * @param from accepts or rejects source addresses
	 * @param answers sends replies
	 * @param backlog the bytes read since the socket was last empty
	 */
	private record Inbox(Arrival arrival, Predicate<InetAddress> from, Answers answers, Backlog backlog) {

	}

}
