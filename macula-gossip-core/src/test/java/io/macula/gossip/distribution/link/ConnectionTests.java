package io.macula.gossip.distribution.link;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Connection}.
 */
class ConnectionTests {

	@Test
	@Requires(LoopbackAliases.class)
	void connectionShouldTreatALoopbackAliasAsAValidLocalAddress() throws Exception {
		// Test with 127.0.1.1, because nodes on Debian often use this address. Debian
		// maps the machine's host name to it.
		InetAddress alias = InetAddress.getByName("127.0.1.1");
		try (ServerSocket server = new ServerSocket(0, 1, alias);
				Socket client = new Socket(alias, server.getLocalPort());
				Connection connection = Connection.accepted(server.accept(), null, LinkEncryption.NONE)) {
			assertThat(connection.hasLostLocalAddress()).isFalse();
			connection.shutdownOutput();
			assertThat(connection.isClosed()).as("the connection stays open for reading after its output is shut down")
				.isFalse();
			assertThat(client.getInputStream().read()).isEqualTo(-1);
		}
	}

}
