package io.macula.gossip.distribution.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

import io.macula.gossip.distribution.handshake.Cookie;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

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
	public static final String REFUSAL = "it does not encrypt links, and macula.gossip.distribution.encryption is 'required' here. It is an Erlang or Elixir node, has no key or has encryption off: change that, or use 'preferred'";

	/** Ends the description of a TLS handshake that one of two nodes refused. */
	public static final String TLS_ADVICE = "Compare the security providers and jdk.tls.* settings of both JVMs, or set macula.gossip.distribution.ssl.bundle";

	private static final Log logger = LogFactory.getLog(LinkEncryption.class);

	private final List<Cookie> cookies;

	private final boolean required;

	private final ReentrantLock checking = new ReentrantLock();

	private volatile List<Provider> checkedProviders = List.of();

	private volatile @Nullable DerivedTls tls;

	private volatile @Nullable String problem;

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
		return !this.cookies.isEmpty() && this.problem == null;
	}

	/**
	 * Return why this JVM cannot encrypt, with the fixes, or {@code null}. Does not
	 * block.
	 */
	public @Nullable String problem() {
		return this.problem;
	}

	/**
	 * Return why a link in clear is refused, or {@code null} if it is not.
	 * @param jvm whether the other node is a JVM node, which could encrypt
	 */
	public @Nullable String refusalInClear(boolean jvm) {
		String problem = this.problem;
		if (problem != null) {
			return (jvm || this.required) ? problem : null;
		}
		return this.required ? REFUSAL : null;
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
	 * Derive the keys and try a handshake with this node itself, or wait for the thread
	 * that does. In a new JVM that takes a few hundred milliseconds. The handshake is
	 * repeated if the application has added a security provider since.
	 */
	public void prepare() {
		this.checking.lock();
		try {
			if (needsCheck()) {
				List<Provider> providers = List.of(Security.getProviders());
				Throwable failure = check();
				if (failure instanceof VirtualMachineError error) {
					// It says nothing about TLS, so the next link checks again
					throw error;
				}
				if (failure != null) {
					report(failure);
				}
				this.checkedProviders = providers;
			}
		}
		finally {
			this.checking.unlock();
		}
	}

	/**
	 * Return whether {@link #prepare()} has work to do.
	 */
	public boolean needsCheck() {
		List<Provider> checked = this.checkedProviders;
		return isEnabled() && (checked.isEmpty() || !checked.equals(List.of(Security.getProviders())));
	}

	private @Nullable Throwable check() {
		try {
			DerivedTls tls = (this.tls != null) ? this.tls : new DerivedTls(this.cookies);
			this.tls = tls;
			return SelfHandshake.run(tls, this.cookies.get(0));
		}
		catch (GeneralSecurityException | RuntimeException | Error ex) {
			return ex;
		}
	}

	private void report(Throwable failure) {
		Provider first = Security.getProviders()[0];
		String fixes = isCausedBy(first,
				failure) ? "The cause is the first security provider, %s. Register it after the JDK's providers, or set macula.gossip.distribution.encryption=off to accept links in clear.".formatted(first.getName()) : "Set macula.gossip.distribution.ssl.bundle, or macula.gossip.distribution.encryption=off to accept links in clear. A custom runtime image needs the module jdk.crypto.ec.";
		this.problem = "This JVM cannot encrypt links, so this node links with no %s: a TLS handshake with itself failed (%s). %s"
			.formatted(this.required ? "other, because encryption is 'required'" : "JVM node", failure, fixes);
		logger.warn(this.problem);
	}

	/**
	 * The JDK's TLS takes its algorithms from the first provider that has them. If that
	 * fails in a class initializer, only the first thread to get there sees the cause.
	 */
	private static boolean isCausedBy(Provider provider, Throwable failure) {
		Class<?> type = provider.getClass();
		ClassLoader loader = type.getClassLoader();
		if (loader == null || loader == ClassLoader.getPlatformClassLoader()) {
			return false;
		}
		return failure instanceof LinkageError || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.flatMap((cause) -> Stream.of(cause.getStackTrace()))
			.anyMatch((frame) -> frame.getClassName().startsWith(type.getPackageName() + "."));
	}

	/**
	 * Run the dialling side of the TLS handshake. Blocks until it ends or the socket is
	 * closed.
	 */
	public SSLSocket dial(Socket tcpSocket, Cookie cookie) throws IOException {
		return tls().dial(tcpSocket, cookie);
	}

	/**
	 * Run the accepting side of the TLS handshake, whose first byte has been read. Blocks
	 * until it ends or the socket is closed.
	 */
	public SSLSocket accept(Socket tcpSocket) throws IOException {
		return tls().accept(tcpSocket, TLS_HANDSHAKE);
	}

	private DerivedTls tls() throws SSLException {
		prepare();
		DerivedTls tls = this.tls;
		if (tls == null || !isEnabled()) {
			throw new SSLException("this JVM cannot encrypt links");
		}
		return tls;
	}

}
