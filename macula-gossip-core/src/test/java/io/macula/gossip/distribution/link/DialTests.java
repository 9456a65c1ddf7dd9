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
 * An attempt to connect that is given up.
 */
@Timeout(10)
class DialTests {

	@Test
	void whenCancelledShouldCloseFurtherSockets() throws Exception {
		Dial dial = new Dial(NodeName.of("a@host"), null);
		dial.end();
		try (Socket next = new Socket()) {
			dial.setSocket(next);
			assertThat(next.isClosed()).isTrue();
		}
	}

	/**
	 * An end in order would have the system send it again, for as long as it takes: the
	 * other node could make the link of it that the two have long had elsewhere.
	 */
	@Test
	void whenCancelledShouldResetConnection() throws Exception {
		try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
				Socket socket = new Socket(server.getInetAddress(), server.getLocalPort());
				Socket there = server.accept()) {
			Dial dial = new Dial(NodeName.of("a@host"), null);
			dial.setSocket(socket);
			dial.begin(0);
			dial.end();
			InputStream input = there.getInputStream();
			assertThatExceptionOfType(SocketException.class).isThrownBy(input::read).withMessage("Connection reset");
		}
	}

}
