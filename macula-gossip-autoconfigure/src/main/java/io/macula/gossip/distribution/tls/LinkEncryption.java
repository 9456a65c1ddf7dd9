package io.macula.gossip.distribution.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

import io.macula.gossip.distribution.handshake.Cookie;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Encrypts a node's links with TLS 1.3. Both sides authenticate with the key pair of a
 * cookie that they share. Thread-safe.
 */
public final class LinkEncryption {

	/**
	 * For a node that derives no keys.
	 */
	public static final LinkEncryption NONE = new LinkEncryption(List.of(), false);

	/**
	 * The first byte of a TLS connection. Erlang's handshake starts with a smaller one.
	 */
	public static final int TLS_HANDSHAKE = 22;

	/**
	 * Why a node is refused if encryption is required.
	 */
	public static final String REFUSAL = "it does not encrypt links, and macula.gossip.distribution.encryption is 'required' here. It is an Erlang or Elixir node or an earlier release, or has no key or has encryption off: upgrade it, or use 'preferred'";

	private static final Log logger = LogFactory.getLog(LinkEncryption.class);

	private static final String PROTOCOL = "TLSv1.3";

	private final List<Cookie> cookies;

	private final boolean required;

	private final FutureTask<SSLSocketFactory> sockets = new FutureTask<>(this::createSocketFactory);

	private volatile boolean unavailable;

	/**
	 * Create the encryption, without deriving keys yet.
	 * @param cookies the accepted cookies, this node's own first; the well-known one is
	 * left out
	 * @param required whether links in clear are refused
	 */
	public LinkEncryption(List<Cookie> cookies, boolean required) {
		this.cookies = cookies.stream().filter((cookie) -> !cookie.isWellKnown()).toList();
		this.required = required;
	}

	/**
	 * Return whether this node encrypts. Until {@link #prepare()} has failed it does,
	 * because saying otherwise would permit a link in clear.
	 */
	public boolean isEnabled() {
		return !this.cookies.isEmpty() && !this.unavailable;
	}

	public boolean isRequired() {
		return this.required;
	}

	/**
	 * Return the cookies that can encrypt a link.
	 */
	public List<Cookie> cookies() {
		return this.cookies;
	}

	/**
	 * Derive the keys, unless another thread has begun to. In a new JVM that takes a few
	 * hundred milliseconds.
	 */
	public void prepare() {
		this.sockets.run();
	}

	private SSLSocketFactory createSocketFactory() throws GeneralSecurityException {
		try {
			Map<String, DerivedIdentity> identities = new LinkedHashMap<>();
			for (Cookie cookie : this.cookies) {
				identities.put(DerivedIdentity.nameOf(cookie), DerivedIdentity.of(cookie));
			}
			SSLContext context = SSLContext.getInstance(PROTOCOL);
			context.init(new KeyManager[] { new DerivedKeyManager(identities) },
					new TrustManager[] { new DerivedTrustManager(identities.values()) }, null);
			return context.getSocketFactory();
		}
		catch (GeneralSecurityException | RuntimeException | Error ex) {
			this.unavailable = true;
			logger.warn(
					"This Java runtime cannot encrypt links, so %s (%s). Add the module jdk.crypto.ec to its image, or set macula.gossip.distribution.encryption=off."
						.formatted(this.required ? "this node links with no other" : "they are in clear", ex));
			throw ex;
		}
	}

	/**
	 * Run the dialling side of the TLS handshake. Blocks until it ends or the socket is
	 * closed.
	 */
	public SSLSocket dial(Socket tcpSocket, Cookie cookie) throws IOException {
		// Without a host no session is kept, so each link authenticates anew
		SSLSocket socket = (SSLSocket) socketFactory().createSocket(tcpSocket, null, -1, true);
		SSLParameters parameters = socket.getSSLParameters();
		parameters.setServerNames(List.of(new SNIHostName(DerivedIdentity.nameOf(cookie))));
		return handshake(socket, parameters);
	}

	/**
	 * Run the accepting side of the TLS handshake, whose first byte has been read. Blocks
	 * until it ends or the socket is closed.
	 */
	public SSLSocket accept(Socket tcpSocket) throws IOException {
		SSLSocket socket = (SSLSocket) socketFactory().createSocket(tcpSocket,
				new ByteArrayInputStream(new byte[] { TLS_HANDSHAKE }), true);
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

	private SSLSocketFactory socketFactory() throws IOException {
		prepare();
		try {
			return this.sockets.get();
		}
		catch (ExecutionException ex) {
			throw new SSLException("this Java runtime cannot encrypt links", ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException();
		}
	}

}
