package io.macula.gossip.testing;

import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

import org.junit.jupiter.api.Test;

class RelayTests {

	/**
	 * A relay thread that stayed blocked would leak into later tests.
	 */
	@Test
	void whenRelayClosesShouldReleaseHeldTraffic() throws Exception {
		try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
				Relay relay = new Relay(server.getLocalPort());
				Socket socket = new Socket(InetAddress.getLoopbackAddress(), relay.port())) {
			OutputStream output = socket.getOutputStream();
			output.write(1);
			relay.there().awaitBytes();
			relay.close();
			relay.there().awaitEnd();
		}
	}

}
