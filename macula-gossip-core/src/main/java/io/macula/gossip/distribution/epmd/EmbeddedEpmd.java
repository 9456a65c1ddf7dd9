package io.macula.gossip.distribution.epmd;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.epmd.EpmdException.Reason;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.net.QuietClose;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * An in-process EPMD for hosts that do not run one (ERTS User's Guide, "Distribution
 * Protocol", section "EPMD Protocol"). It serves BEAM and JVM nodes on its own daemon
 * thread. As with epmd, only local clients may register a node, and any client may look
 * one up. Unlike epmd, it cannot be stopped by a client. Thread-safe.
 */
public final class EmbeddedEpmd implements AutoCloseable {

	/**
	 * The accept backlog. It fits all nodes of a host, which reconnect at once when the
	 * previous EPMD dies.
	 */
	private static final int BACKLOG = 1024;

	private static final long CLOSE_MILLIS = 2000;

	private final int port;

	private final EpmdServerLoop loop;

	private final Thread thread;

	private EmbeddedEpmd(int port, EpmdServerLoop loop) {
		this.port = port;
		this.loop = loop;
		this.thread = OwnedThreads.platformDaemon("macula-epmd-" + port, loop);
	}

	/**
	 * Start an EPMD and return once it is listening.
	 * @param port the port to listen on, 1 to 65535, or 0 for any free port
	 * @param addresses the addresses to listen on; all addresses if it is empty or
	 * contains the wildcard address. 127.0.0.1 is always included
	 * @param scope the local addresses on which connections are accepted
	 * @param limits the limits on clients
	 * @return the running EPMD
	 * @throws EpmdException with {@link Reason#PORT_UNAVAILABLE} if the port cannot be
	 * bound, for example because another EPMD uses it
	 */
	public static EmbeddedEpmd start(int port, Collection<InetAddress> addresses, ListeningScope scope,
			EpmdLimits limits) throws EpmdException {
		List<Closeable> opened = new ArrayList<>();
		boolean started = false;
		try {
			// The first channel close in a JVM needs a file descriptor of its own.
			// Trigger it now, before descriptors can run out
			SocketChannel.open().close();
			int boundPort = port;
			List<ServerSocketChannel> listeners = new ArrayList<>();
			for (InetAddress address : withLoopback(addresses)) {
				ServerSocketChannel listener = ServerSocketChannel.open();
				opened.add(listener);
				listener.bind(new InetSocketAddress(address, boundPort), BACKLOG);
				listener.configureBlocking(false);
				listeners.add(listener);
				boundPort = listener.socket().getLocalPort();
			}
			Selector selector = Selector.open();
			opened.add(selector);
			EpmdRegistry registry = new EpmdRegistry(boundPort, limits.registrations(), EmbeddedEpmd::randomCreation);
			EpmdServerLoop loop = new EpmdServerLoop(selector, listeners, scope, limits, registry);
			EmbeddedEpmd epmd = new EmbeddedEpmd(boundPort, loop);
			epmd.thread.start();
			started = true;
			return epmd;
		}
		catch (IOException ex) {
			throw new EpmdException(Reason.PORT_UNAVAILABLE,
					"Cannot start the embedded EPMD on port %d of %s: %s; stop the program that uses the port, or configure another port or address"
						.formatted(port, (addresses.isEmpty()) ? "all addresses" : addresses, LogText.messageOf(ex)),
					ex);
		}
		finally {
			if (!started) {
				// Otherwise the port could stay bound forever without being served
				opened.forEach(QuietClose::close);
			}
		}
	}

	private static Collection<InetAddress> withLoopback(Collection<InetAddress> addresses) throws UnknownHostException {
		if (addresses.isEmpty() || addresses.stream().anyMatch(InetAddress::isAnyLocalAddress)) {
			return Set.of(new InetSocketAddress(0).getAddress());
		}
		Set<InetAddress> all = new LinkedHashSet<>();
		all.add(InetAddress.getByAddress(new byte[] { 127, 0, 0, 1 }));
		all.addAll(addresses);
		return all;
	}

	private static long randomCreation() {
		return ThreadLocalRandom.current().nextLong(EpmdRegistry.FIRST_CREATION, EpmdRegistry.LAST_CREATION + 1);
	}

	/**
	 * Return the listening port.
	 * @return the port, 1 to 65535
	 */
	public int getPort() {
		return this.port;
	}

	/**
	 * Return whether this EPMD is serving clients.
	 * @return {@code false} if it was closed or has stopped after a failure, which is
	 * logged
	 */
	public boolean isRunning() {
		return this.loop.isRunning();
	}

	/**
	 * Close the port and all connections, which registered nodes detect immediately.
	 * Blocks until that is done, for at most 2 s.
	 */
	@Override
	public void close() {
		close(null);
	}

	/**
	 * Close as {@link #close()} does, and leave the port to a daemon if nodes of other
	 * programs are registered.
	 */
	void close(@Nullable EpmdDaemon successor) {
		this.loop.stop(successor);
		try {
			this.thread.join(CLOSE_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
