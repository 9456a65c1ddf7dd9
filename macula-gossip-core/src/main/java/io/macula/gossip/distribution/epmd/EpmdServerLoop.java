package io.macula.gossip.distribution.epmd;

import java.io.IOException;
import java.net.Socket;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.net.QuietClose;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * The selector loop that serves all clients of the embedded EPMD on one thread. It blocks
 * until a channel is ready or the oldest request times out.
 */
final class EpmdServerLoop implements Runnable {

	private static final Log logger = LogFactory.getLog(EpmdServerLoop.class);

	/**
	 * Maximum number of connections accepted before other channels are served.
	 */
	private static final int ACCEPTS_AT_ONCE = 64;

	/**
	 * The pause after a failed accept. The likely cause is a lack of file descriptors,
	 * during which the listening channel stays ready and the loop would spin.
	 */
	private static final long ACCEPT_PAUSE_NANOS = Duration.ofMillis(200).toNanos();

	private static final long WARNING_INTERVAL = Duration.ofMinutes(1).toNanos();

	private final Selector selector;

	private final List<ServerSocketChannel> listeners;

	private final ListeningScope scope;

	private final EpmdLimits limits;

	private final EpmdRegistry registry;

	private final EpmdRequestHandler handler;

	/**
	 * Connections without a complete registration, oldest first, so the first has the
	 * earliest deadline.
	 */
	private final Set<EpmdServerConnection> pending = new LinkedHashSet<>();

	private @Nullable IOException acceptFailure;

	private long warnedAt = System.nanoTime() - WARNING_INTERVAL;

	private boolean acceptPaused;

	private long acceptPausedUntil;

	private volatile boolean closed;

	private volatile @Nullable EpmdDaemon successor;

	/**
	 * Create a loop.
	 * @param selector the selector, closed when the loop ends
	 * @param listeners bound, non-blocking channels, closed when the loop ends
	 * @param scope decides which connections are accepted
	 * @param limits the limits on clients
	 * @param registry the registered names
	 * @throws IOException if the channels cannot be registered with the selector
	 */
	EpmdServerLoop(Selector selector, List<ServerSocketChannel> listeners, ListeningScope scope, EpmdLimits limits,
			EpmdRegistry registry) throws IOException {
		this.selector = selector;
		this.listeners = List.copyOf(listeners);
		this.scope = scope;
		this.limits = limits;
		this.registry = registry;
		this.handler = new EpmdRequestHandler(registry);
		for (ServerSocketChannel listener : listeners) {
			listener.register(selector, SelectionKey.OP_ACCEPT);
		}
	}

	@Override
	public void run() {
		try {
			while (!this.closed) {
				// Clear the interrupt flag, or select() would no longer block
				Thread.interrupted();
				this.selector.select(untilNextDeadline());
				logAcceptFailure();
				serveReady();
				closeOverdue();
			}
			handOver();
		}
		catch (IOException | RuntimeException | Error ex) {
			failed(ex);
		}
		finally {
			this.closed = true;
			// A port that is bound but not served would break EPMD for the whole host
			closeAll();
		}
	}

	/**
	 * Log the failure, unless logging fails for the same reason. The registered nodes
	 * detect that EPMD is gone, and one of them takes over the port.
	 */
	private static void failed(Throwable failure) {
		ThreadFaults.recordIfError(failure);
		try {
			logger.error("The embedded EPMD failed and has stopped", failure);
		}
		catch (RuntimeException | Error ex) {
			// There is no other way to report it
		}
	}

	boolean isRunning() {
		return !this.closed;
	}

	/**
	 * Signal the loop to stop, without waiting. May be called from any thread.
	 * @param successor the daemon to start if nodes of other programs are registered
	 */
	void stop(@Nullable EpmdDaemon successor) {
		if (successor != null) {
			this.successor = successor;
		}
		this.closed = true;
		this.selector.wakeup();
	}

	private long untilNextDeadline() {
		long now = System.nanoTime();
		long wait = Long.MAX_VALUE;
		if (this.acceptPaused) {
			wait = this.acceptPausedUntil - now;
		}
		if (!this.pending.isEmpty()) {
			wait = Math.min(wait, this.pending.iterator().next().deadline() - now);
		}
		// Zero means no timeout, and the selector takes whole milliseconds
		return (wait != Long.MAX_VALUE) ? Math.max(1, wait / 1_000_000 + 1) : 0;
	}

	private void serveReady() {
		List<SelectionKey> ready = new ArrayList<>(this.selector.selectedKeys());
		this.selector.selectedKeys().clear();
		// Registrations first: one that has ended must release its name before a new
		// connection requests it
		for (SelectionKey key : ready) {
			if (key.attachment() instanceof EpmdServerConnection connection && connection.isRegistered()) {
				serve(key, connection);
			}
		}
		for (SelectionKey key : ready) {
			if (key.attachment() instanceof EpmdServerConnection connection) {
				serve(key, connection);
			}
			else {
				accept((ServerSocketChannel) key.channel());
			}
		}
	}

	private void serve(SelectionKey key, EpmdServerConnection connection) {
		try {
			if (!key.isValid()) {
				return;
			}
			if (!connection.serve(key, this.handler)) {
				close(connection);
			}
			else if (connection.isRegistered()) {
				this.pending.remove(connection);
			}
		}
		catch (IOException | CancelledKeyException ex) {
			close(connection);
		}
	}

	private void accept(ServerSocketChannel listener) {
		try {
			for (int i = 0; i < ACCEPTS_AT_ONCE; i++) {
				SocketChannel channel = listener.accept();
				if (channel == null) {
					return;
				}
				if (isInScope(channel.socket())) {
					accepted(channel);
				}
				else {
					channel.close();
				}
			}
		}
		catch (IOException ex) {
			this.acceptFailure = ex;
			if (this.pending.isEmpty()) {
				// With pending connections, unauthenticated hosts may have caused the
				// shortage
				ThreadFaults.recordFailure(ex);
			}
			int half = this.pending.size() / 2;
			for (int i = 0; i <= half; i++) {
				closeOldest();
			}
			setAcceptPaused(true);
		}
	}

	private boolean isInScope(Socket socket) {
		// The address is null if the client has already closed the connection
		if (socket.getInetAddress() == null) {
			return false;
		}
		// Other programs' nodes expect to be found on every interface
		return !this.registry.foreign().isEmpty()
				|| this.scope.includes(socket.getLocalAddress(), socket.getInetAddress());
	}

	/**
	 * Log why an accept failed, after the selector has released the descriptors of the
	 * connections that were closed for it: logging may need one.
	 */
	private void logAcceptFailure() {
		IOException failure = this.acceptFailure;
		this.acceptFailure = null;
		long now = System.nanoTime();
		if (failure == null || now - this.warnedAt < WARNING_INTERVAL) {
			return;
		}
		this.warnedAt = now;
		try {
			logger.warn("The embedded EPMD failed to accept a connection; check the open file limit", failure);
		}
		catch (RuntimeException | Error ex) {
			// Without a free descriptor, the logger may fail to load what it needs. EPMD
			// must keep running
		}
	}

	private void accepted(SocketChannel channel) throws IOException {
		long deadline = System.nanoTime() + this.limits.requestTimeout().toNanos();
		EpmdServerConnection connection = new EpmdServerConnection(channel, deadline);
		try {
			channel.configureBlocking(false);
			channel.register(this.selector, SelectionKey.OP_READ, connection);
		}
		catch (IOException ex) {
			connection.close();
			throw ex;
		}
		// Evict the oldest: a legitimate client sends its request immediately, so it is
		// served before a flood can push it out
		if (this.pending.size() >= this.limits.connections()) {
			closeOldest();
		}
		this.pending.add(connection);
	}

	private void closeOldest() {
		Iterator<EpmdServerConnection> oldest = this.pending.iterator();
		if (oldest.hasNext()) {
			close(oldest.next());
		}
	}

	private void closeOverdue() {
		long now = System.nanoTime();
		while (!this.pending.isEmpty() && this.pending.iterator().next().deadline() - now <= 0) {
			closeOldest();
		}
		if (this.acceptPaused && this.acceptPausedUntil - now <= 0) {
			setAcceptPaused(false);
		}
	}

	private void setAcceptPaused(boolean acceptPaused) {
		this.acceptPaused = acceptPaused;
		this.acceptPausedUntil = System.nanoTime() + ACCEPT_PAUSE_NANOS;
		for (ServerSocketChannel listener : this.listeners) {
			listener.keyFor(this.selector).interestOps((acceptPaused) ? 0 : SelectionKey.OP_ACCEPT);
		}
	}

	private void close(EpmdServerConnection connection) {
		this.pending.remove(connection);
		String name = connection.registeredName();
		if (name != null) {
			this.registry.unregister(name);
		}
		connection.close();
	}

	/**
	 * The registrations stay open meanwhile. Otherwise another JVM node would take the
	 * port, and could stop before the Erlang nodes have registered with it.
	 */
	private void handOver() {
		EpmdDaemon successor = this.successor;
		if (successor != null) {
			releasePort();
			this.registry.foreign().handOverTo(successor);
		}
	}

	private void releasePort() {
		this.listeners.forEach(QuietClose::close);
		try {
			this.selector.selectNow();
		}
		catch (IOException ex) {
			logger.debug("Failed to release the port immediately", ex);
		}
	}

	/**
	 * Release the port before closing the registrations. A node that loses its
	 * registration reconnects immediately, and takes over if nothing is listening.
	 */
	private void closeAll() {
		releasePort();
		for (SelectionKey key : this.selector.keys()) {
			if (key.attachment() instanceof EpmdServerConnection connection) {
				connection.close();
			}
		}
		QuietClose.close(this.selector);
	}

}
