package io.macula.gossip.distribution.link;

import java.net.Socket;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Cookies;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.net.QuietClose;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing connection attempt, which is in one {@link Stage} at a time. The
 * {@link LinkTable} advances it under the {@link LinkSlots} lock, but it may be ended
 * without that lock. Thread-safe.
 */
public final class Dial {

	/**
	 * The time after which an unfinished handshake counts as stuck. The likely cause is a
	 * full accept backlog on the peer.
	 */
	private static final long STUCK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/**
	 * The same limit for a handshake that only awaits the final acknowledgement.
	 */
	private static final long STUCK_AWAITING_ACK_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final NodeName peer;

	private final @Nullable Destination destination;

	private final long since = System.nanoTime();

	private Stage stage = new Stage.Preparing();

	private @Nullable Socket socket;

	/**
	 * Cancelled outside this object's monitor, because cancelling takes the timer's lock.
	 */
	private final AtomicReference<@Nullable Future<?>> timeout = new AtomicReference<>();

	public Dial(NodeName peer, @Nullable Destination destination) {
		this.peer = peer;
		this.destination = destination;
	}

	public NodeName peer() {
		return this.peer;
	}

	/**
	 * Return when the link was first requested, as a {@link System#nanoTime()} value.
	 */
	public long since() {
		return this.since;
	}

	/**
	 * Return where to connect, or {@code null} to use the host in the node name.
	 */
	public @Nullable Destination destination() {
		return this.destination;
	}

	/**
	 * Return whether the node advertised its port, so that no EPMD lookup is needed.
	 */
	public boolean isPortAdvertised() {
		return this.destination != null && this.destination.port() != 0;
	}

	/**
	 * Return the cookies to try in the handshake.
	 * @param cookies this node's cookies
	 * @return the destination's cookie if it has one, otherwise all cookies used for
	 * outgoing connections
	 */
	public List<Cookie> cookies(Cookies cookies) {
		Cookie only = (this.destination != null) ? this.destination.cookie() : null;
		return (only != null) ? List.of(only) : cookies.proven();
	}

	/**
	 * Check that the responding node is the expected incarnation.
	 * @param node the peer's handshake details
	 * @throws HandshakeException if it is a different incarnation
	 */
	public void check(HandshakeNode node) throws HandshakeException {
		if (this.destination != null && this.destination.incarnation() != 0
				&& this.destination.incarnation() != node.creation()) {
			throw new HandshakeException(HandshakeException.Reason.NAME_MISMATCH,
					"the node that responded is a different incarnation from the one that was authenticated");
		}
	}

	/**
	 * Set the socket to close if the attempt fails.
	 * @param socket the socket
	 */
	public synchronized void setSocket(Socket socket) {
		this.socket = socket;
		if (isCancelled()) {
			QuietClose.close(socket);
		}
	}

	/**
	 * Set the task that times out this attempt. The task is cancelled when the attempt
	 * ends.
	 * @param timeout the task
	 */
	public void setTimeout(Future<?> timeout) {
		cancel(this.timeout.getAndSet(timeout));
		if (hasEnded()) {
			timeout.cancel(false);
		}
	}

	private static void cancel(@Nullable Future<?> timeout) {
		if (timeout != null) {
			timeout.cancel(false);
		}
	}

	/**
	 * Return whether another attempt may replace this one, because it has ended or its
	 * timeout task has run. The thread that should have removed it may have run out of
	 * memory.
	 */
	boolean isOver() {
		Future<?> timeout = this.timeout.get();
		return hasEnded() || (timeout != null && timeout.isDone());
	}

	private synchronized boolean hasEnded() {
		return this.stage instanceof Stage.Linked || this.stage instanceof Stage.Ended;
	}

	/**
	 * Record that this node's name is about to be sent, which makes the attempt known to
	 * the peer.
	 * @param now the current time, in monotonic nanoseconds
	 * @return whether the attempt continues
	 */
	synchronized boolean begin(long now) {
		if (this.stage instanceof Stage.Preparing) {
			this.stage = new Stage.NameSent(now);
		}
		return this.stage instanceof Stage.NameSent;
	}

	/**
	 * Record that the challenge reply is about to be sent, which allows the peer to make
	 * this connection the link.
	 * @param now the current time, in monotonic nanoseconds
	 * @return whether the attempt continues
	 */
	synchronized boolean beginAuthentication(long now) {
		if (this.stage instanceof Stage.NameSent) {
			this.stage = new Stage.Authenticating(now);
		}
		return isAuthenticating();
	}

	/**
	 * Return to the stage in which the peer does not know of the attempt.
	 * @return whether the attempt continues
	 */
	synchronized boolean restart() {
		if (isKnownToPeer()) {
			this.stage = new Stage.Preparing();
		}
		return this.stage instanceof Stage.Preparing;
	}

	/**
	 * Yield to an incoming connection from the peer.
	 * @return whether the attempt now waits for the outcome of that connection
	 */
	synchronized boolean yieldToPeer() {
		if (this.stage instanceof Stage.Preparing || isKnownToPeer()) {
			this.stage = new Stage.Yielded();
			closeSocket();
		}
		return hasYielded();
	}

	/**
	 * Hand the connection over to a link.
	 * @return whether the attempt was still active
	 */
	synchronized boolean succeed() {
		if (isAuthenticating()) {
			this.stage = new Stage.Linked();
		}
		return this.stage instanceof Stage.Linked;
	}

	/**
	 * End the attempt, whatever its outcome.
	 */
	public void end() {
		synchronized (this) {
			if (!(this.stage instanceof Stage.Linked)) {
				this.stage = new Stage.Ended();
				closeSocket();
			}
		}
		cancel(this.timeout.get());
	}

	/**
	 * Reset the socket so that lost segments are not retransmitted. Otherwise the peer
	 * could still make this connection the link while the two nodes use another.
	 */
	private void closeSocket() {
		if (this.socket != null) {
			QuietClose.reset(this.socket);
		}
	}

	/**
	 * Return whether the attempt is active and known to the peer.
	 */
	synchronized boolean isKnownToPeer() {
		return this.stage instanceof Stage.NameSent || isAuthenticating();
	}

	/**
	 * Return whether the peer may make this connection the link.
	 */
	synchronized boolean isAuthenticating() {
		return this.stage instanceof Stage.Authenticating;
	}

	/**
	 * Return whether the peer's reply is long overdue.
	 * @param now the current time, in monotonic nanoseconds
	 */
	synchronized boolean isStuck(long now) {
		return (this.stage instanceof Stage.NameSent nameSent && now - nameSent.since() > STUCK_NANOS)
				|| (this.stage instanceof Stage.Authenticating authenticating
						&& now - authenticating.since() > STUCK_AWAITING_ACK_NANOS);
	}

	public synchronized boolean hasYielded() {
		return this.stage instanceof Stage.Yielded;
	}

	/**
	 * Return whether the attempt has yielded or failed, so that no work remains.
	 */
	public synchronized boolean isCancelled() {
		return this.stage instanceof Stage.Yielded || this.stage instanceof Stage.Ended;
	}

	/**
	 * The progress of an attempt.
	 */
	private sealed interface Stage {

		/**
		 * The attempt is queued, resolving the address or connecting. The peer does not
		 * know of it yet.
		 */
		record Preparing() implements Stage {

		}

		/**
		 * This node's name has been sent, so the peer knows of the attempt.
		 *
		 * @param since when the name was sent, in monotonic nanoseconds
		 */
		record NameSent(long since) implements Stage {

		}

		/**
		 * The challenge reply has been sent, so the peer can make this connection the
		 * link.
		 *
		 * @param since when the reply was sent, in monotonic nanoseconds
		 */
		record Authenticating(long since) implements Stage {

		}

		/**
		 * The attempt has yielded to an incoming connection and awaits its outcome.
		 */
		record Yielded() implements Stage {

		}

		/**
		 * The attempt has established a link.
		 */
		record Linked() implements Stage {

		}

		/**
		 * The attempt has ended without a link.
		 */
		record Ended() implements Stage {

		}

	}

}
