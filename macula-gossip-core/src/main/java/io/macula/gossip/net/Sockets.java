package io.macula.gossip.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Opens TCP connections quickly despite packet loss or a full accept queue on the remote
 * host.
 * <p>
 * The system retransmits a lost SYN only after one second. It then has no round-trip
 * estimate, so each later loss costs another two or three seconds. Retrying with a new
 * socket avoids both delays.
 */
public final class Sockets {

	/**
	 * Timeout of the first attempt. It doubles with each further attempt.
	 */
	private static final int FIRST_ATTEMPT_MILLIS = 250;

	private Sockets() {
	}

	/**
	 * Connect to an address.
	 * @param address the address
	 * @param timeoutMillis the total timeout in milliseconds, 1 or more
	 * @param onCreate receives each socket before it connects; to cancel, close that
	 * socket and any later one
	 * @return the connected socket
	 * @throws SocketTimeoutException if the timeout expires
	 * @throws IOException if the connection fails
	 */
	public static Socket connect(InetSocketAddress address, int timeoutMillis, Consumer<Socket> onCreate)
			throws IOException {
		long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
		for (int attemptMillis = FIRST_ATTEMPT_MILLIS;; attemptMillis *= 2) {
			long left = Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
			// Skip the URI-based proxy look-up, because a cluster is on a LAN
			Socket socket = new Socket(Proxy.NO_PROXY);
			boolean connected = false;
			try {
				onCreate.accept(socket);
				socket.connect(address, (int) Math.min(attemptMillis, left));
				connected = true;
				return socket;
			}
			catch (SocketTimeoutException ex) {
				if (left <= attemptMillis) {
					throw ex;
				}
			}
			finally {
				if (!connected) {
					QuietClose.close(socket);
				}
			}
		}
	}

}
