package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.handshake.AcceptingHandshake;
import io.macula.gossip.distribution.handshake.AcceptingHandshake.Authentication;
import io.macula.gossip.distribution.handshake.Challenges;
import io.macula.gossip.distribution.handshake.Deadline;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.HandshakeStatus;
import io.macula.gossip.distribution.link.Connection;
import io.macula.gossip.distribution.link.IncomingHandshake;
import io.macula.gossip.distribution.link.Link;
import io.macula.gossip.distribution.link.LinkReceiver;
import io.macula.gossip.distribution.link.LinkTable;
import io.macula.gossip.distribution.link.ListenerThread;
import io.macula.gossip.distribution.process.Prober;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.net.QuietClose;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handshake on incoming connections, and starts a link for each node that is
 * allowed and knows the cookie. Thread-safe.
 */
final class Admission {

	private static final Log logger = LogFactory.getLog(Admission.class);

	private final DistributionSettings settings;

	private final HandshakeNode self;

	private final LinkTable table;

	private final Prober prober;

	private final LinkReceiver receiver;

	private final ScheduledExecutorService timer;

	private final Executor writers;

	private final ListenerThread listener;

	private final Challenges challenges;

	private final NameCheck names = new NameCheck();

	private volatile long admittedAt = System.nanoTime();

	Admission(DistributionSettings settings, HandshakeNode self, LinkTable table, Prober prober, LinkReceiver receiver,
			ScheduledExecutorService timer, Executor writers, ListenerThread listener, Challenges challenges) {
		this.challenges = challenges;
		this.settings = settings;
		this.self = self;
		this.table = table;
		this.prober = prober;
		this.receiver = receiver;
		this.timer = timer;
		this.writers = writers;
		this.listener = listener;
	}

	/**
	 * Return when a connection has last been authenticated.
	 */
	long admittedAt() {
		return this.admittedAt;
	}

	/**
	 * Run the handshake and start the link, or close the socket. Blocks for at most the
	 * handshake timeout.
	 * @param socket the connection
	 * @param releasePermit protects the connection from eviction, and returns
	 * {@code false} if it has already been evicted
	 */
	void admit(Socket socket, BooleanSupplier releasePermit) {
		Deadline deadline = Deadline.after(DistributionSettings.HANDSHAKE_TIMEOUT);
		Future<?> timeout;
		try {
			timeout = this.timer.schedule(() -> QuietClose.close(socket), deadline.remainingNanos(),
					TimeUnit.NANOSECONDS);
		}
		catch (RejectedExecutionException ex) {
			// This node is stopping
			QuietClose.close(socket);
			return;
		}
		try {
			Connection connection = Connection.accepted(socket, this.settings.links().tls(),
					this.settings.encryption());
			AcceptingHandshake handshake = new AcceptingHandshake(connection.handshakeChannel(deadline),
					this.self.encrypting(this.settings.encryption().isEnabled()), this.settings.cookies().accepted(),
					this.challenges);
			admit(connection, handshake, timeout, releasePermit);
		}
		catch (IOException ex) {
			if (logger.isDebugEnabled()) {
				logger.debug("No link with %s: %s".formatted(socket.getInetAddress(),
						LogText.sanitize(LogText.messageOf(ex), 1000)));
			}
			QuietClose.close(socket);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			QuietClose.close(socket);
		}
		catch (RuntimeException ex) {
			logger.error("The handshake with %s failed".formatted(socket.getInetAddress()), ex);
			QuietClose.close(socket);
		}
		finally {
			timeout.cancel(false);
		}
	}

	private void admit(Connection connection, AcceptingHandshake handshake, Future<?> timeout,
			BooleanSupplier releasePermit) throws IOException, InterruptedException {
		HandshakeNode peer = handshake.readName();
		IncomingHandshake acceptance = new IncomingHandshake(peer.name());
		Link link = null;
		try {
			String rejectionReason = connection.rejectionReason(peer.name().host());
			rejectionReason = (rejectionReason != null) ? rejectionReason : rejectionReason(peer, connection);
			if (rejectionReason != null) {
				throw handshake.refuse(rejectionReason);
			}
			HandshakeStatus status = this.table.registerIncoming(acceptance);
			handshake.answer(status);
			Authentication proof = handshake.challenge();
			if (!connection.isEncrypted() && peer.encrypts() && this.settings.encryption().isEnabled()) {
				// It should have dialled again with TLS
				throw new HandshakeException(Reason.NOT_ALLOWED, "both nodes encrypt, but it connected in clear");
			}
			if (!this.settings.open() && proof.cookie().isWellKnown()) {
				// While a secret is being rolled out, nodes without it are still
				// admitted, with the host check of an open cluster
				requireHost(peer, connection);
			}
			Link old = acceptance.replaces;
			if (old != null && this.prober.isAlive(old, connection)) {
				throw new HandshakeException(Reason.ALREADY_CONNECTED,
						"the existing link is alive, so it is not replaced");
			}
			if (!releasePermit.getAsBoolean()) {
				throw new HandshakeException(Reason.CLOSED,
						"the handshake was slow, and a newer connection replaced it");
			}
			link = new Link(peer, proof.cookie(), connection, this.settings, this.receiver);
			this.table.claim(link, acceptance);
			handshake.confirm(proof);
			this.admittedAt = System.nanoTime();
			timeout.cancel(false);
			this.table.unregisterIncoming(acceptance);
			this.table.reportUp(link);
			link.start(this.settings.threads(), this.writers);
		}
		catch (IOException | InterruptedException | RuntimeException | Error ex) {
			String message = (ex instanceof IOException) ? LogText.messageOf(ex) : ex.toString();
			connection.close();
			if (link != null) {
				link.close(message);
			}
			this.table.unregisterIncoming(acceptance);
			if (ex instanceof HandshakeException failure && !isExpected(failure.getReason())) {
				this.listener.submit(
						(listener) -> listener.refused(peer.name(), connection.remote(), failure.getReason(), message));
			}
			throw ex;
		}
	}

	private void requireHost(HandshakeNode peer, Connection connection) throws HandshakeException {
		String rejectionReason = this.names.rejectionReason(peer.name(), connection.remote());
		if (rejectionReason != null) {
			throw new HandshakeException(Reason.NOT_ALLOWED, rejectionReason);
		}
	}

	/**
	 * Return why a node may not link, or {@code null} if it may.
	 */
	private @Nullable String rejectionReason(HandshakeNode peer, Connection connection)
			throws IOException, InterruptedException {
		LinkEncryption encryption = this.settings.encryption();
		String refusal = (connection.isEncrypted() || (peer.encrypts() && encryption.isEnabled())) ? null
				: encryption.refusalInClear(peer.sendsMetadata());
		if (refusal != null) {
			return refusal;
		}
		String rejectionReason = this.table.rejectionReason(peer.name());
		if (rejectionReason == null && this.settings.open()) {
			rejectionReason = this.table.rejectionReason(peer.name(), connection.remote());
			rejectionReason = (rejectionReason != null) ? rejectionReason
					: this.names.rejectionReason(peer.name(), connection.remote());
		}
		Link sameNameLink = this.table.link(peer.name());
		if (rejectionReason == null && sameNameLink != null && sameNameLink.peer().creation() != peer.creation()
				&& this.prober.isAlive(sameNameLink, connection)) {
			return "another live node of this name is linked from %s: make macula.gossip.node-name unique"
				.formatted(sameNameLink.remote().getHostAddress());
		}
		return rejectionReason;
	}

	// CLOSED is expected: a node that yields to this node's connection closes its own
	private static boolean isExpected(Reason reason) {
		return reason == Reason.SIMULTANEOUS || reason == Reason.ALREADY_CONNECTED || reason == Reason.CLOSED;
	}

}
