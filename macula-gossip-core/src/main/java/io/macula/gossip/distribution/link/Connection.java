package io.macula.gossip.distribution.link;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.function.Function;

import javax.net.ssl.SSLSocket;

import io.macula.gossip.LinkTls;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.handshake.Deadline;
import io.macula.gossip.distribution.handshake.HandshakeChannel;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.net.LocalAddresses;
import io.macula.gossip.net.QuietClose;
import org.jspecify.annotations.Nullable;

/**
 * A pair of blocking streams to another node, over TCP or TLS. Any thread may close the
 * connection. Closing does not block, and it unblocks pending reads and writes.
 *
 * @param input the stream from the peer
 * @param output the stream to the peer
 * @param headerLength the size of a handshake message's length prefix, in bytes
 * @param remote the peer's address
 * @param readTimeout sets the timeout of a single read
 * @param closer closes the connection
 * @param hostCheck verifies the host in the peer's node name
 */
public record Connection(InputStream input, OutputStream output, int headerLength, InetAddress remote,
		ReadTimeout readTimeout, Closeable closer, Function<String, @Nullable String> hostCheck) implements Closeable {

	Connection(InputStream input, OutputStream output, int headerLength, InetAddress remote, ReadTimeout readTimeout,
			Closeable closer) {
		this(input, output, headerLength, remote, readTimeout, closer, (host) -> null);
	}

	/**
	 * Create a connection from an accepted socket. Blocks during the TLS handshake.
	 * @param socket the connected socket
	 * @param tls the TLS settings, if any
	 * @param encryption otherwise, encrypts a connection that starts as TLS does
	 * @return the connection
	 * @throws IOException if the socket is closed or the TLS handshake fails
	 */
	public static Connection accepted(Socket socket, @Nullable LinkTls tls, LinkEncryption encryption)
			throws IOException {
		socket.setTcpNoDelay(true);
		if (tls != null) {
			return tls(TlsHandshake.run(tls, socket, false, ""), socket, tls.verifyHost());
		}
		encryption.prepare();
		if (!encryption.isEnabled()) {
			return tcp(socket, socket.getInputStream());
		}
		PushbackInputStream input = new PushbackInputStream(socket.getInputStream());
		int first = input.read();
		if (first == LinkEncryption.TLS_HANDSHAKE) {
			return tls(encryption.accept(socket), socket, false);
		}
		if (first >= 0) {
			input.unread(first);
		}
		return tcp(socket, input);
	}

	/**
	 * Create a connection from a socket that this node dialled. Blocks during the TLS
	 * handshake.
	 * @param socket the connected socket
	 * @param tls the TLS settings, or {@code null} for plain TCP
	 * @param host the peer's host name
	 * @return the connection
	 * @throws IOException if the socket is closed or the TLS handshake fails
	 */
	public static Connection dialled(Socket socket, @Nullable LinkTls tls, String host) throws IOException {
		socket.setTcpNoDelay(true);
		return (tls != null) ? tls(TlsHandshake.run(tls, socket, true, host), socket, tls.verifyHost())
				: tcp(socket, socket.getInputStream());
	}

	/**
	 * Create a connection from a socket that this node dialled, and encrypt it with a
	 * cookie. Blocks during the TLS handshake.
	 * @param socket the connected socket
	 * @param encryption the encryption
	 * @param cookie the cookie that the peer must have
	 * @return the connection
	 * @throws IOException if the socket is closed or the TLS handshake fails
	 */
	public static Connection dialled(Socket socket, LinkEncryption encryption, Cookie cookie) throws IOException {
		socket.setTcpNoDelay(true);
		return tls(encryption.dial(socket, cookie), socket, false);
	}

	private static Connection tcp(Socket socket, InputStream input) throws IOException {
		return new Connection(input, socket.getOutputStream(), Short.BYTES, socket.getInetAddress(),
				socket::setSoTimeout, socket);
	}

	/**
	 * Distribution over TLS uses four-byte length prefixes from the start, as OTP's
	 * {@code inet_tls_dist} does. The connection closes the underlying TCP socket,
	 * because closing the TLS socket could block on a peer that does not read.
	 */
	private static Connection tls(SSLSocket socket, Socket tcpSocket, boolean verifyHost) throws IOException {
		return new Connection(socket.getInputStream(), socket.getOutputStream(), Integer.BYTES,
				tcpSocket.getInetAddress(), socket::setSoTimeout, tcpSocket,
				(verifyHost) ? (host) -> CertificateHosts.rejectionReason(socket.getSession(), host) : (host) -> null);
	}

	public boolean isEncrypted() {
		return this.headerLength == Integer.BYTES;
	}

	/**
	 * Return a channel for the handshake messages.
	 * @param deadline the deadline for the whole handshake
	 * @return the channel
	 */
	public HandshakeChannel handshakeChannel(Deadline deadline) {
		return new HandshakeChannel(this.input, this.output, this.headerLength, deadline);
	}

	/**
	 * Verify the host in the peer's node name.
	 * @param host the host
	 * @return the reason for rejecting the peer, or {@code null} if the host is valid or
	 * verification is off
	 */
	public @Nullable String rejectionReason(String host) {
		return this.hostCheck.apply(host);
	}

	@Override
	public void close() {
		QuietClose.close(this.closer);
	}

	/**
	 * Half-close the connection after the data already sent. The caller must keep reading
	 * until the peer closes: closing with unread input would reset the connection, and
	 * the peer would lose the data that it has not yet read.
	 */
	void shutdownOutput() {
		try {
			if (this.closer instanceof Socket socket) {
				socket.shutdownOutput();
				return;
			}
		}
		catch (IOException ex) {
			// Fall back to a full close
		}
		close();
	}

	/**
	 * Return whether this host has lost the connection's local address, so that no data
	 * can get through. Queries the operating system.
	 */
	boolean hasLostLocalAddress() {
		return this.closer instanceof Socket socket && LocalAddresses.isRemoved(socket.getLocalAddress());
	}

	public boolean isClosed() {
		return this.closer instanceof Socket socket && socket.isClosed();
	}

	/**
	 * Reset the connection without waiting for the peer to acknowledge sent data, which
	 * it may be unable to do. The peer sees the close immediately.
	 */
	public void abort() {
		if (this.closer instanceof Socket socket) {
			QuietClose.reset(socket);
		}
		else {
			close();
		}
	}

	/**
	 * Sets the timeout of a single read.
	 */
	interface ReadTimeout {

		void set(int millis) throws IOException;

	}

}
