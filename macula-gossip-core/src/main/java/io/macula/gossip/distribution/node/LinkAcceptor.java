package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.net.QuietClose;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Accepts TCP connections from other nodes. Each connection has its own thread until its
 * handshake is done, and one that gets no {@linkplain PendingHandshakes permit} is closed
 * at once. The threads are pooled: starting one has to wait for a CPU, and during a flood
 * the operating system would drop the connections that arrive meanwhile.
 */
final class LinkAcceptor {

	private static final Log logger = LogFactory.getLog(LinkAcceptor.class);

	private static final int BACKLOG = 1024;

	private static final long WARNING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final DistributionSettings settings;

	private final OwnedThreads threads;

	private final Handshake handshake;

	private final PendingHandshakes pendingHandshakes;

	private final ThreadPoolExecutor handshakes;

	private volatile ServerSocket server;

	private boolean outOfScopeLogged;

	private volatile boolean closed;

	private volatile long warnAgainAt = System.nanoTime();

	private LinkAcceptor(DistributionSettings settings, OwnedThreads threads, Handshake handshake,
			ServerSocket server) {
		this.settings = settings;
		this.threads = threads;
		this.handshake = handshake;
		this.pendingHandshakes = new PendingHandshakes(settings.limits().accepting(), System::nanoTime);
		this.handshakes = threads.elastic("gossip-handshake-" + settings.name(), Integer.MAX_VALUE);
		this.server = server;
	}

	/**
	 * Bind the port.
	 * @param settings provides the port
	 * @param threads creates the threads
	 * @param handshake runs the handshake, or closes the socket
	 * @return the acceptor
	 * @throws IOException if the port cannot be bound
	 */
	static LinkAcceptor open(DistributionSettings settings, OwnedThreads threads, Handshake handshake)
			throws IOException {
		int port = settings.links().getPort();
		try {
			return new LinkAcceptor(settings, threads, handshake, listen(port));
		}
		catch (IOException ex) {
			throw new IOException(
					"Node '%s' cannot listen on port %d: %s; choose another port, or 0 to let the system choose"
						.formatted(settings.name(), port, LogText.messageOf(ex)),
					ex);
		}
	}

	private static ServerSocket listen(int port) throws IOException {
		ServerSocket server = new ServerSocket();
		try {
			server.bind(new InetSocketAddress(port), BACKLOG);
			return server;
		}
		catch (IOException ex) {
			server.close();
			throw ex;
		}
	}

	int port() {
		return this.server.getLocalPort();
	}

	boolean isAcceptingFrom(InetAddress address) {
		return this.pendingHandshakes.hasAnyFrom(address);
	}

	long droppedHandshakes() {
		return this.pendingHandshakes.dropped();
	}

	void start() {
		this.threads.start("gossip-accept-" + this.settings.name(), this::run);
	}

	/**
	 * Stop listening and close the connections whose handshake is pending.
	 */
	void close() {
		this.closed = true;
		QuietClose.close(this.server);
		this.pendingHandshakes.close();
		this.handshakes.shutdown();
	}

	private void run() {
		while (!this.closed) {
			// Clear a stray interrupt, which would cut every later pause short
			Thread.interrupted();
			try {
				accept(serverSocket().accept());
			}
			catch (IOException | RuntimeException | Error ex) {
				if (!this.closed) {
					ThreadFaults.recordFailure(ex);
					warn("failed to accept a connection", ex);
					// Most likely too many open files, which an immediate retry does not
					// fix
					ThreadFaults.pause();
				}
			}
		}
	}

	/**
	 * Return the server socket, rebinding the same port if it was closed. Interrupting a
	 * virtual thread closes the socket that it is blocked on.
	 */
	private ServerSocket serverSocket() throws IOException {
		if (this.server.isClosed() && !this.closed) {
			this.server = listen(port());
			if (this.closed) {
				this.server.close();
			}
		}
		return this.server;
	}

	/**
	 * Log a rate-limited warning. Never throws: logging may fail for the same reason, and
	 * the caller must continue.
	 */
	private void warn(String what, Throwable failure) {
		long now = System.nanoTime();
		if (now - this.warnAgainAt < 0) {
			return;
		}
		this.warnAgainAt = now + WARNING_INTERVAL_NANOS;
		try {
			logger.warn("Node '%s' %s: %s".formatted(this.settings.name(), what, failure));
		}
		catch (RuntimeException | Error ex) {
			// Logging itself failed, so nothing can be reported
		}
	}

	private void accept(Socket socket) {
		if (!this.settings.scope().includes(socket.getLocalAddress(), socket.getInetAddress())) {
			logOutOfScope(socket);
			QuietClose.close(socket);
			return;
		}
		boolean started = false;
		boolean acquired = false;
		try {
			acquired = this.pendingHandshakes.tryAcquire(socket);
			if (acquired) {
				this.handshakes.execute(() -> admit(socket));
				started = true;
			}
		}
		finally {
			if (acquired && !started) {
				this.pendingHandshakes.release(socket);
			}
			if (!started || this.closed) {
				QuietClose.close(socket);
			}
		}
	}

	private void logOutOfScope(Socket socket) {
		if (!this.outOfScopeLogged) {
			this.outOfScopeLogged = true;
			logger.warn(
					"Node '%s' refused a connection from %s to %s, which is not an address of a selected interface. Add the interface to macula.gossip.interfaces, or set macula.gossip.distribution.listen-on=all. Further refusals are not logged"
						.formatted(this.settings.name(), socket.getInetAddress().getHostAddress(),
								socket.getLocalAddress().getHostAddress()));
		}
	}

	private void admit(Socket socket) {
		try {
			this.handshake.admit(socket, () -> this.pendingHandshakes.release(socket));
		}
		catch (RuntimeException | Error ex) {
			QuietClose.close(socket);
			ThreadFaults.recordIfError(ex);
			warn("failed during a handshake", ex);
		}
		finally {
			this.pendingHandshakes.release(socket);
		}
	}

	/**
	 * Runs the handshake on an accepted connection.
	 */
	interface Handshake {

		/**
		 * Run the handshake, or close the socket.
		 * @param socket the connection
		 * @param releasePermit must be called before the link is established; returns
		 * {@code
		 * false} if the connection was evicted, and so is closed or about to be
		 */
		void admit(Socket socket, BooleanSupplier releasePermit);

	}

}
