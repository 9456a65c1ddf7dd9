package io.macula.gossip.distribution.link;

import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for cancelling a {@link Dial}.
 */
@Timeout(10)
class DialTests {

	@Test
	void cancelledDialShouldCloseAnySocketGivenToIt() throws Exception {
		Dial dial = new Dial(NodeName.of("a@host"), null);
		dial.end();
		try (Socket next = new Socket()) {
			dial.setSocket(next);
			assertThat(next.isClosed()).isTrue();
		}
	}

	/**
	 * Cancelling a dial must reset its TCP connection. After a graceful close, the
	 * operating system would keep retransmitting lost handshake data. The remote node
	 * could then complete the cancelled handshake. That could happen even after the nodes
	 * have linked over another connection.
	 */
	@Test
	void cancellingADialShouldResetItsTcpConnection() throws Exception {
		try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
				Socket socket = new Socket(server.getInetAddress(), server.getLocalPort());
				Socket accepted = server.accept()) {
			Dial dial = new Dial(NodeName.of("a@host"), null);
			dial.setSocket(socket);
			dial.begin(0);
			dial.end();
			InputStream input = accepted.getInputStream();
			assertThatExceptionOfType(SocketException.class).isThrownBy(input::read).withMessage("Connection reset");
		}
	}

}
