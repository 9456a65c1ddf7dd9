package io.macula.gossip.net;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;

import org.jspecify.annotations.Nullable;

/**
 * Closes sockets and similar resources, ignoring I/O errors.
 */
public final class QuietClose {

	private QuietClose() {
	}

	/**
	 * Close a resource that is released even if closing fails, such as a socket, channel
	 * or selector.
	 * @param closeable the resource, or {@code null}
	 */
	public static void close(@Nullable Closeable closeable) {
		if (closeable != null) {
			try {
				closeable.close();
			}
			catch (IOException ex) {
				// Its descriptor is released either way
			}
		}
	}

	/**
	 * Abort a connection with a TCP reset. Unacknowledged data is discarded, and the peer
	 * sees that the connection has ended.
	 * @param socket the connection
	 */
	public static void reset(Socket socket) {
		try {
			socket.setSoLinger(true, 0);
		}
		catch (SocketException ex) {
			// Already closed
		}
		close(socket);
	}

}
