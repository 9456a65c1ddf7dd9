package io.macula.gossip.distribution.epmd;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;

import io.macula.gossip.distribution.epmd.EpmdException.Reason;
import io.macula.gossip.net.QuietClose;
import io.macula.gossip.net.SocketErrors;
import io.macula.gossip.net.Sockets;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection to an EPMD, carrying a request and its response. One deadline covers
 * the whole exchange, so a peer that trickles bytes cannot block the caller. Used by one
 * thread; only {@link #close()} may be called from another.
 */
final class EpmdExchange implements AutoCloseable {

	private static final int INITIAL_CAPACITY = 1024;

	private final String peer;

	private final Socket socket;

	private final Duration readTimeout;

	private long deadline;

	private volatile boolean closed;

	EpmdExchange(String peer, Socket socket, Duration readTimeout) {
		this.peer = peer;
		this.socket = socket;
		this.readTimeout = readTimeout;
	}

	static EpmdExchange open(String host, int port, Duration connectTimeout, Duration readTimeout)
			throws EpmdException {
		String peer = ((host.contains(":")) ? "[" + host + "]" : host) + ":" + port;
		try {
			return new EpmdExchange(peer,
					connect(new InetSocketAddress(InetAddress.getByName(host), port), connectTimeout), readTimeout);
		}
		catch (UnknownHostException ex) {
			throw unreachable(peer, "the host name does not resolve", ex);
		}
		catch (SocketTimeoutException ex) {
			throw unreachable(peer, "no connection within %d ms".formatted(connectTimeout.toMillis()), ex);
		}
		catch (IOException ex) {
			throw unreachable(peer, SocketErrors.describe(ex), ex);
		}
	}

	private static Socket connect(InetSocketAddress address, Duration timeout) throws IOException {
		Socket socket = Sockets.connect(address, (int) timeout.toMillis(), (created) -> {
		});
		// Where nothing listens on a port of the ephemeral range, TCP may connect a
		// socket to itself
		if (socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress())) {
			QuietClose.close(socket);
			throw new IOException("nothing listens on the port");
		}
		return socket;
	}

	private static EpmdException unreachable(String peer, String cause, IOException ex) {
		return new EpmdException(Reason.UNREACHABLE,
				"Cannot reach EPMD at %s: %s; start EPMD there, or check the host and port".formatted(peer, cause), ex);
	}

	String peer() {
		return this.peer;
	}

	/**
	 * Send a request and start the response timeout.
	 * @param request the bytes to send
	 * @throws EpmdException if the connection is lost
	 */
	void send(byte[] request) throws EpmdException {
		this.deadline = System.nanoTime() + this.readTimeout.toNanos();
		try {
			this.socket.getOutputStream().write(request);
		}
		catch (IOException ex) {
			throw closed(SocketErrors.describe(ex), ex);
		}
	}

	/**
	 * Read part of the response.
	 * @param length the number of bytes, which the caller has bounded
	 * @return exactly that many bytes
	 * @throws EpmdException if the read times out or the connection closes
	 */
	ByteBuffer read(int length) throws EpmdException {
		byte[] bytes = new byte[length];
		int count = 0;
		while (count < length) {
			int read = read(bytes, count);
			if (read < 0) {
				throw closed("EPMD closed the connection before its response was complete", null);
			}
			count += read;
		}
		return ByteBuffer.wrap(bytes);
	}

	/**
	 * Read the rest of the response, until the connection closes.
	 * @param maxBytes the maximum number of bytes to read
	 * @return the bytes
	 * @throws EpmdException if the read times out
	 */
	byte[] readToEnd(int maxBytes) throws EpmdException {
		byte[] bytes = new byte[Math.min(INITIAL_CAPACITY, maxBytes)];
		int count = 0;
		int read = read(bytes, 0);
		while (read > 0) {
			count += read;
			if (count == bytes.length) {
				bytes = Arrays.copyOf(bytes, Math.min(2 * count, maxBytes));
			}
			read = (count < maxBytes) ? read(bytes, count) : 0;
		}
		return Arrays.copyOf(bytes, count);
	}

	private int read(byte[] bytes, int offset) throws EpmdException {
		try {
			long left = (this.deadline - System.nanoTime()) / 1_000_000;
			if (left <= 0) {
				throw new SocketTimeoutException();
			}
			this.socket.setSoTimeout((int) left);
			return this.socket.getInputStream().read(bytes, offset, bytes.length - offset);
		}
		catch (SocketTimeoutException ex) {
			throw new EpmdException(Reason.TIMED_OUT,
					"EPMD at %s did not send a complete response within %d ms; its process may be paused, as in a debugger; otherwise restart it"
						.formatted(this.peer, this.readTimeout.toMillis()),
					ex);
		}
		catch (IOException ex) {
			throw closed(SocketErrors.describe(ex), ex);
		}
	}

	/**
	 * Block until the connection closes. EPMD sends nothing more on a registration's
	 * connection, so any received data also closes it.
	 * @return the cause, or {@code null} if {@link #close()} was called
	 */
	@Nullable EpmdException awaitEnd() {
		EpmdException loss;
		try {
			this.socket.setSoTimeout(0);
			InputStream input = this.socket.getInputStream();
			loss = (input.read() < 0) ? closed("EPMD closed the connection", null)
					: malformed("unexpected data on the registration connection");
		}
		catch (IOException ex) {
			loss = closed(SocketErrors.describe(ex), ex);
		}
		if (this.closed) {
			return null;
		}
		close();
		return loss;
	}

	@Override
	public void close() {
		this.closed = true;
		QuietClose.close(this.socket);
	}

	EpmdException malformed(String cause) {
		return new EpmdException(Reason.MALFORMED,
				"Invalid EPMD response from %s: %s; check which program uses that port".formatted(this.peer, cause),
				null);
	}

	private EpmdException closed(String cause, @Nullable IOException ex) {
		return new EpmdException(Reason.CLOSED,
				"Lost the connection to EPMD at %s: %s; check which program uses that port".formatted(this.peer, cause),
				ex);
	}

}
