package io.macula.gossip.distribution.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

import io.macula.gossip.distribution.handshake.Cookie;

/**
 * TLS 1.3 in which both sides authenticate with the key pair of a cookie. Thread-safe.
 */
final class DerivedTls {

	private static final String PROTOCOL = "TLSv1.3";

	private final SSLSocketFactory sockets;

	DerivedTls(List<Cookie> cookies) throws GeneralSecurityException {
		Map<String, DerivedIdentity> identities = new LinkedHashMap<>();
		for (Cookie cookie : cookies) {
			identities.put(DerivedIdentity.nameOf(cookie), DerivedIdentity.of(cookie));
		}
		SSLContext context = SSLContext.getInstance(PROTOCOL, "SunJSSE");
		context.init(new KeyManager[] { new DerivedKeyManager(identities) },
				new TrustManager[] { new DerivedTrustManager(identities.values()) }, null);
		this.sockets = context.getSocketFactory();
	}

	SSLSocket dial(Socket tcpSocket, Cookie cookie) throws IOException {
		// The JDK uses the socket's address as the host, so a dial can resume a session
		SSLSocket socket = (SSLSocket) this.sockets.createSocket(tcpSocket, null, -1, true);
		SSLParameters parameters = socket.getSSLParameters();
		parameters.setServerNames(List.of(new SNIHostName(DerivedIdentity.nameOf(cookie))));
		return handshake(socket, parameters);
	}

	/**
	 * Accept a connection whose first byte has been read.
	 */
	SSLSocket accept(Socket tcpSocket, int firstByte) throws IOException {
		SSLSocket socket = (SSLSocket) this.sockets.createSocket(tcpSocket,
				new ByteArrayInputStream(new byte[] { (byte) firstByte }), true);
		SSLParameters parameters = socket.getSSLParameters();
		parameters.setNeedClientAuth(true);
		return handshake(socket, parameters);
	}

	private static SSLSocket handshake(SSLSocket socket, SSLParameters parameters) throws IOException {
		parameters.setProtocols(new String[] { PROTOCOL });
		socket.setSSLParameters(parameters);
		socket.startHandshake();
		return socket;
	}

}
