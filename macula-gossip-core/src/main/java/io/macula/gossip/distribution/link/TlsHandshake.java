package io.macula.gossip.distribution.link;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import io.macula.gossip.LinkTls;

/**
 * Performs the TLS handshake that precedes the distribution handshake.
 */
final class TlsHandshake {

	private TlsHandshake() {
	}

	/**
	 * Perform the handshake. Blocks until it completes or the TCP socket is closed.
	 * @param tls the TLS settings
	 * @param tcpSocket the underlying TCP socket
	 * @param client whether this node initiated the connection
	 * @param host the peer's host name
	 * @return the TLS socket
	 * @throws IOException if the handshake fails
	 */
	static SSLSocket run(LinkTls tls, Socket tcpSocket, boolean client, String host) throws IOException {
		SSLSocket socket = (SSLSocket) tls.context()
			.getSocketFactory()
			.createSocket(tcpSocket, host, tcpSocket.getPort(), true);
		String[] clientCiphers = socket.getEnabledCipherSuites();
		// The default protocols and cipher suites depend on the mode
		socket.setUseClientMode(client);
		SSLParameters parameters = socket.getSSLParameters();
		if (!List.of(parameters.getProtocols()).containsAll(tls.protocols())) {
			// A server's default cipher suites are only those of its default protocols
			String[] configured = client ? new String[0] : configuredServerCiphers(socket);
			parameters.setCipherSuites((configured.length > 0) ? configured : clientCiphers);
		}
		if (!tls.protocols().isEmpty()) {
			parameters.setProtocols(tls.protocols().toArray(String[]::new));
		}
		if (!tls.ciphers().isEmpty()) {
			parameters.setCipherSuites(tls.ciphers().toArray(String[]::new));
		}
		parameters.setNeedClientAuth(tls.clientCertificates());
		if (tls.verifyHost() && client) {
			parameters.setEndpointIdentificationAlgorithm("HTTPS");
		}
		socket.setSSLParameters(parameters);
		socket.startHandshake();
		return socket;
	}

	/**
	 * Read {@code jdk.tls.server.cipherSuites} as the JDK does.
	 */
	private static String[] configuredServerCiphers(SSLSocket socket) {
		return Stream.of(System.getProperty("jdk.tls.server.cipherSuites", "").replace("\"", "").split(","))
			.map(String::strip)
			.filter(List.of(socket.getSupportedCipherSuites())::contains)
			.toArray(String[]::new);
	}

}
