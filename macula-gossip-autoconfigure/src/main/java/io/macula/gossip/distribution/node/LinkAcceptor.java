package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.macula.gossip.concurrent.LinkThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.net.QuietClose;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Listens for other nodes. Each connection has a thread to itself until its handshake is
 * done; those that get no {@linkplain PendingHandshakes place} are closed at once. The
 * threads are kept for the next ones: starting one waits for the processor, and beside a
 * flood the system would drop the connections that come meanwhile.
 */
final class LinkAcceptor {

	private static final Log logger = LogFactory.getLog(LinkAcceptor.class);

	private static final int BACKLOG = 1024;

	private static final long WARNING_GAP_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final DistributionSettings settings;

	private final LinkThreads threads;

	private final Handshake handshake;

	private final PendingHandshakes places;

	private final ThreadPoolExecutor handshakes;

	private volatile ServerSocket server;

	private boolean toldOutside;

	private volatile boolean closed;

	private volatile long warnAgainAt = System.nanoTime();

	private LinkAcceptor(DistributionSettings settings, LinkThreads threads, Handshake handshake, ServerSocket server) {
		this.settings = settings;
		this.threads = threads;
		this.handshake = handshake;
		this.places = new PendingHandshakes(settings.limits().accepting(), System::nanoTime);
		this.handshakes = threads.pool("gossip-handshake-" + settings.name(), Integer.MAX_VALUE);
		this.server = server;
	}

	/**
	 * Start to listen.
	 * @param settings tell where
	 * @param threads starts the threads
	 * @param handshake does the handshake, or closes the socket
	 * @return what listens
	 * @throws IOException if the port cannot be bound
	 */
	static LinkAcceptor open(DistributionSettings settings, LinkThreads threads, Handshake handshake)
			throws IOException {
		int port = settings.links().getPort();
		try {
			return new LinkAcceptor(settings, threads, handshake, listen(port));
		}
		catch (IOException ex) {
			throw new IOException(
					"Node '%s' cannot listen on port %d: %s; choose another port, or 0 to let the system choose"
						.formatted(settings.name(), port, ex.getMessage()),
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

	long droppedHandshakes() {
		return this.places.dropped();
	}

	void start() {
		this.threads.start("gossip-accept-" + this.settings.name(), this::run);
	}

	/**
	 * Listen no more, and end what is in its handshake.
	 */
	void close() {
		this.closed = true;
		QuietClose.close(this.server);
		this.places.close();
		this.handshakes.shutdown();
	}

	private void run() {
		while (!this.closed) {
			// Nobody has reason to interrupt it, and it could not pause any more
			Thread.interrupted();
			try {
				accept(listening().accept());
			}
			catch (IOException | RuntimeException | Error ex) {
				if (!this.closed) {
					ThreadFaults.failed(ex);
					warn("failed to accept a connection", ex);
					// Too many open files, most likely, which ends no sooner for being
					// asked
					ThreadFaults.pause();
				}
			}
		}
	}

	/**
	 * Return what listens: another socket on the same port where an interrupt has closed
	 * the one before, as that of a virtual thread does.
	 */
	private ServerSocket listening() throws IOException {
		if (this.server.isClosed() && !this.closed) {
			this.server = listen(port());
			if (this.closed) {
				this.server.close();
			}
		}
		return this.server;
	}

	/**
	 * Say what went wrong, once in a while. The log may fail for the same reason, and
	 * whoever calls this has to go on.
	 */
	private void warn(String what, Throwable failure) {
		long now = System.nanoTime();
		if (now - this.warnAgainAt < 0) {
			return;
		}
		this.warnAgainAt = now + WARNING_GAP_NANOS;
		try {
			logger.warn("Node '%s' %s: %s".formatted(this.settings.name(), what, failure));
		}
		catch (RuntimeException | Error ex) {
			// There is nobody left to tell
		}
	}

	private void accept(Socket socket) {
		if (!this.settings.scope().includes(socket.getLocalAddress(), socket.getInetAddress())) {
			tellOutside(socket);
			QuietClose.close(socket);
			return;
		}
		boolean started = false;
		boolean placed = false;
		try {
			placed = this.places.take(socket);
			if (placed) {
				this.handshakes.execute(() -> admit(socket));
				started = true;
			}
		}
		finally {
			if (placed && !started) {
				this.places.leave(socket);
			}
			if (!started || this.closed) {
				QuietClose.close(socket);
			}
		}
	}

	private void tellOutside(Socket socket) {
		if (!this.toldOutside) {
			this.toldOutside = true;
			logger.warn(
					"Node '%s' refused a connection from %s to %s, which is not an address of a selected interface. Add the interface to macula.gossip.interfaces, or set macula.gossip.distribution.listen-on=all. Further refusals are not logged"
						.formatted(this.settings.name(), socket.getInetAddress().getHostAddress(),
								socket.getLocalAddress().getHostAddress()));
		}
	}

	private void admit(Socket socket) {
		try {
			this.handshake.admit(socket, () -> this.places.leave(socket));
		}
		catch (RuntimeException | Error ex) {
			QuietClose.close(socket);
			ThreadFaults.survived(ex);
			warn("failed during a handshake", ex);
		}
		finally {
			this.places.leave(socket);
		}
	}

	/**
	 * Does handshakes.
	 */
	interface Handshake {

		/**
		 * Do a handshake, or close the socket.
		 * @param socket the connection
		 * @param done to be asked before the link counts: whether it has kept its place
		 * until then. Else it is closed already, or about to be
		 */
		void admit(Socket socket, BooleanSupplier done);

	}

}
