package io.macula.gossip.distribution.handshake;

import java.io.IOException;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a handshake fails. The message describes what the remote node did and how
 * to fix it, and never contains a cookie.
 */
@SuppressWarnings("serial")
public final class HandshakeException extends IOException {

	/**
	 * The message prefix for {@link Reason#WRONG_COOKIE}.
	 */
	public static final String COOKIES_DIFFER = "the cookies differ";

	private final Reason reason;

	private final @Nullable NodeName responder;

	public HandshakeException(Reason reason, String message, @Nullable Throwable cause) {
		this(reason, message, cause, null);
	}

	private HandshakeException(Reason reason, String message, @Nullable Throwable cause, @Nullable NodeName responder) {
		super(message, cause);
		this.reason = reason;
		this.responder = responder;
	}

	public HandshakeException(Reason reason, String message) {
		this(reason, message, null);
	}

	/**
	 * Return why the handshake failed, for callers that act on it.
	 * @return the reason
	 */
	public Reason getReason() {
		return this.reason;
	}

	static HandshakeException nameMismatch(NodeName responder) {
		return new HandshakeException(Reason.NAME_MISMATCH, "a different node responded at that address: " + responder,
				null, responder);
	}

	public HandshakeException describedAs(String message) {
		return new HandshakeException(this.reason, message, this, this.responder);
	}

	/**
	 * Return the node that responded instead of the dialled one, if any.
	 */
	public @Nullable NodeName responder() {
		return this.responder;
	}

	public String description() {
		return String.valueOf(getMessage());
	}

	/**
	 * Why a handshake failed.
	 */
	public enum Reason {

		/**
		 * The cookies differ. When the remote node detects this, it only closes the
		 * connection after receiving this node's digest.
		 */
		WRONG_COOKIE,

		/**
		 * One side refused the other ({@code not_allowed}).
		 */
		NOT_ALLOWED,

		/**
		 * The two nodes are linked already.
		 */
		ALREADY_CONNECTED,

		/**
		 * Both nodes connected at the same time, and the other connection wins ({@code
		 * nok}).
		 */
		SIMULTANEOUS,

		/**
		 * The remote side lacks flags that OTP 25 requires: it is older, or not an Erlang
		 * node.
		 */
		MISSING_FLAGS,

		/**
		 * The received data is not a valid handshake message.
		 */
		MALFORMED,

		/**
		 * The handshake did not complete in time.
		 */
		TIMED_OUT,

		/**
		 * The connection ended before the handshake was complete.
		 */
		CLOSED,

		/**
		 * A node with a different name responded.
		 */
		NAME_MISMATCH,

		/**
		 * The remote side sent one of this node's challenges as its own.
		 */
		RELAYED,

		/**
		 * The handshake began in clear, but both nodes encrypt.
		 */
		ENCRYPTION_POSSIBLE,

		/**
		 * The dialled node does not encrypt, which this one requires.
		 */
		ENCRYPTION_REQUIRED,

		/**
		 * One side refused the TLS handshake. The alert does not say whether it lacks the
		 * key or an algorithm.
		 */
		TLS_REFUSED

	}

}
