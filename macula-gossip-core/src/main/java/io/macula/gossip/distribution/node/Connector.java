package io.macula.gossip.distribution.node;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.SSLException;

import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.handshake.Challenges;
import io.macula.gossip.distribution.handshake.ConnectingHandshake;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.handshake.Deadline;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.distribution.handshake.HandshakeMessages.Challenge;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.HandshakeStatus;
import io.macula.gossip.distribution.link.Connection;
import io.macula.gossip.distribution.link.Dial;
import io.macula.gossip.distribution.link.Link;
import io.macula.gossip.distribution.link.LinkReceiver;
import io.macula.gossip.distribution.link.LinkTable;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.net.LikelyCauses;
import io.macula.gossip.net.NamedHost;
import io.macula.gossip.net.SocketErrors;
import io.macula.gossip.net.Sockets;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Connects to one address of a node. Tries each candidate cookie on a new connection
 * until one is accepted.
 */
final class Connector {

	private static final String TRANSLATED = "its port or address is translated: set macula.gossip.distribution.advertised-port and macula.gossip.advertised-host on that node";

	private static final String OPEN_PORT = "set macula.gossip.distribution.port on that node and open it";

	private static final String BUNDLE = "check that both nodes set macula.gossip.distribution.ssl.bundle and trust each other";

	private final DistributionSettings settings;

	private final LinkTable table;

	private final LinkReceiver receiver;

	private final ScheduledExecutorService timer;

	private final Executor writers;

	private final Challenges challenges;

	Connector(DistributionSettings settings, LinkTable table, LinkReceiver receiver, ScheduledExecutorService timer,
			Executor writers, Challenges challenges) {
		this.challenges = challenges;
		this.settings = settings;
		this.table = table;
		this.receiver = receiver;
		this.timer = timer;
		this.writers = writers;
	}

	void connect(Dial dial, HandshakeNode self, InetSocketAddress address, Deadline deadline)
			throws IOException, InterruptedException {
		this.settings.encryption().prepare();
		Destination destination = dial.destination();
		boolean encrypted = destination != null && destination.encrypts() && this.settings.encryption().isEnabled();
		try {
			connect(dial, self, address, deadline, encrypted);
		}
		catch (HandshakeException ex) {
			if (ex.getReason() != Reason.ENCRYPTION_POSSIBLE) {
				throw ex;
			}
			this.table.restart(dial);
			connect(dial, self, address, deadline, true);
		}
	}

	private void connect(Dial dial, HandshakeNode self, InetSocketAddress address, Deadline deadline, boolean encrypted)
			throws IOException, InterruptedException {
		String messagePrefix = new NamedHost(dial.peer().host()).describePort(address.getAddress(), address.getPort())
				+ ": ";
		HandshakeException refusal = null;
		for (Cookie cookie : cookies(dial, encrypted)) {
			try {
				attempt(dial, self, address, deadline, cookie, encrypted);
				return;
			}
			catch (HandshakeException ex) {
				refusal = ex.describedAs(messagePrefix + ex.description() + hint(dial, ex, encrypted));
				if (ex.getReason() != Reason.WRONG_COOKIE && ex.getReason() != Reason.TLS_REFUSED) {
					throw refusal;
				}
				this.table.restart(dial);
			}
			catch (ConnectException ex) {
				throw new IOException(messagePrefix
						+ "connection refused at the port that %s gave. Likely causes: 1) "
							.formatted(dial.isPortAdvertised() ? "the node" : "EPMD")
						+ TRANSLATED + "; 2) a firewall rejects it: " + OPEN_PORT + "; 3) the node is stopping", ex);
			}
			catch (SocketException ex) {
				throw new IOException(
						messagePrefix + "connection failed: " + SocketErrors.describe(ex) + hint(dial, ex), ex);
			}
			catch (SocketTimeoutException ex) {
				throw new IOException(messagePrefix + "connection timed out. " + timeoutCauses(dial), ex);
			}
			catch (SSLException ex) {
				if (encrypted) {
					throw new IOException(messagePrefix + "TLS handshake failed: " + describe(ex), ex);
				}
				throw new IOException(messagePrefix + "TLS handshake failed; " + BUNDLE + ": " + describe(ex), ex);
			}
		}
		if (refusal != null) {
			throw refusal;
		}
	}

	static String timeoutCauses(Dial dial) {
		return LikelyCauses.ofSilence(wasLinked(dial), List.of("a firewall drops TCP: " + OPEN_PORT, TRANSLATED,
				wasLinked(dial) ? "it is down" : "it is paused or down", "the MTU is too high"));
	}

	private static boolean wasLinked(Dial dial) {
		Destination destination = dial.destination();
		return destination != null && destination.known();
	}

	private String hint(Dial dial, HandshakeException failure, boolean encrypted) {
		String pause = (failure.getReason() == Reason.CLOSED && wasLinked(dial))
				? ". " + LikelyCauses.ofSilence(true, List.of()) : "";
		return switch (failure.getReason()) {
			case NAME_MISMATCH -> ". Likely causes: 1) " + TRANSLATED + "; 2) the node has restarted";
			// A node that encrypts with derived keys has no bundle
			case MALFORMED, CLOSED -> pause + (encrypted ? ". See its log"
					: ". If a node uses certificates, " + BUNDLE + "; otherwise see its log");
			default -> "";
		};
	}

	/**
	 * A firewall that rejects with ICMP, as firewalld does, causes "No route to host". A
	 * node that fails in a TLS handshake may reset the connection.
	 */
	private String hint(Dial dial, SocketException failure) {
		String firewall = "a firewall rejects it: " + OPEN_PORT;
		if (failure instanceof NoRouteToHostException) {
			return ". Likely cause: " + firewall;
		}
		return ". " + LikelyCauses.ofSilence(wasLinked(dial),
				(this.settings.links().tls() != null) ? List.of("TLS failed: " + BUNDLE, firewall) : List.of(firewall));
	}

	/**
	 * TLS cannot be relayed, so with it any cookie may be tried.
	 */
	private List<Cookie> cookies(Dial dial, boolean encrypted) {
		List<Cookie> cookies = dial.cookies(this.settings.cookies());
		List<Cookie> usable = this.settings.encryption().cookies();
		return encrypted ? Stream.concat(cookies.stream().filter(usable::contains), usable.stream()).distinct().toList()
				: cookies;
	}

	/**
	 * Return whether a failure is a TLS alert, and not a closed connection. In TLS 1.3,
	 * the alert for the dialling side's certificate arrives after its handshake.
	 */
	private static boolean isTlsRefusal(Throwable failure) {
		return failure instanceof SSLException
				&& !(failure.getCause() instanceof EOFException || failure.getCause() instanceof SocketException);
	}

	private static HandshakeException tlsRefusal(Dial dial, Throwable alert) {
		// A node that has responded to a challenge has the key
		Destination destination = dial.destination();
		String keys = (destination != null && destination.encrypts()) ? ""
				: "The nodes have no algorithm or no key in common. Set the same macula.gossip.distribution.cookie. ";
		return new HandshakeException(Reason.TLS_REFUSED,
				"TLS handshake failed: %s. %s%s".formatted(describe(alert), keys, LinkEncryption.TLS_ADVICE), alert);
	}

	/**
	 * A TLS error can quote the other node's certificate.
	 */
	private static String describe(Throwable failure) {
		return LogText.sanitize(LogText.messageOf(failure), 1000);
	}

	private void attempt(Dial dial, HandshakeNode self, InetSocketAddress address, Deadline deadline, Cookie cookie,
			boolean encrypted) throws IOException, InterruptedException {
		Socket socket = Sockets.connect(address, deadline.remainingMillis(), dial::setSocket);
		@Nullable Closeable unused = socket;
		try {
			Connection connection = encrypted ? Connection.dialled(socket, this.settings.encryption(), cookie)
					: Connection.dialled(socket, this.settings.links().tls(), dial.peer().host());
			String objection = this.table.rejectionReason(dial.peer());
			if (objection != null) {
				throw new HandshakeException(Reason.NOT_ALLOWED, objection);
			}
			if (this.table.begin(dial)) {
				// Abort on failure, so that TCP does not retransmit parts of an abandoned
				// handshake
				unused = connection::abort;
				HandshakeNode peer = handshake(dial, self, connection, cookie);
				Link link = new Link(peer, cookie, connection, this.settings, this.receiver);
				this.table.claim(link, dial);
				unused = () -> link.close("the link could not be started");
				this.table.reportUp(link);
				link.start(this.settings.threads(), this.writers);
				unused = null;
			}
		}
		catch (SSLException | HandshakeException ex) {
			Throwable cause = (ex instanceof HandshakeException) ? Objects.requireNonNullElse(ex.getCause(), ex) : ex;
			if (encrypted && cause instanceof HandshakeException closed && closed.getReason() == Reason.CLOSED) {
				// TLS has shown that the node has this cookie, so it closed for another
				// reason
				throw closed;
			}
			throw (encrypted && isTlsRefusal(cause)) ? tlsRefusal(dial, cause) : ex;
		}
		finally {
			if (unused != null) {
				unused.close();
			}
		}
	}

	private HandshakeNode handshake(Dial dial, HandshakeNode self, Connection connection, Cookie cookie)
			throws HandshakeException, InterruptedException {
		Deadline deadline = Deadline.after(DistributionSettings.HANDSHAKE_TIMEOUT);
		Future<?> timeout = this.timer.schedule(connection::abort, deadline.remainingNanos(), TimeUnit.NANOSECONDS);
		try {
			ConnectingHandshake handshake = new ConnectingHandshake(connection.handshakeChannel(deadline),
					self.encrypting(this.settings.encryption().isEnabled()), dial.peer(), this.challenges);
			if (handshake.sendName() == HandshakeStatus.ALIVE) {
				// Otherwise the node would close the link that it has under its real name
				Destination destination = dial.destination();
				handshake.respondToAlive(
						this.table.link(dial.peer()) == null && (destination == null || !destination.guessed()));
			}
			Challenge challenge = handshake.readChallenge();
			dial.check(challenge.node());
			if (!connection.isEncrypted()) {
				checkMayStayInClear(challenge.node());
			}
			this.table.beginAuthentication(dial, challenge.node());
			handshake.authenticate(challenge, cookie);
			return challenge.node();
		}
		finally {
			timeout.cancel(false);
		}
	}

	private void checkMayStayInClear(HandshakeNode peer) throws HandshakeException {
		LinkEncryption encryption = this.settings.encryption();
		if (peer.encrypts() && encryption.isEnabled()) {
			throw new HandshakeException(Reason.ENCRYPTION_POSSIBLE, "both nodes encrypt");
		}
		String refusal = encryption.refusalInClear(peer.sendsMetadata());
		if (refusal != null) {
			throw new HandshakeException(
					(encryption.problem() != null) ? Reason.NOT_ALLOWED : Reason.ENCRYPTION_REQUIRED, refusal);
		}
	}

}
