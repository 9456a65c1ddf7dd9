package io.macula.gossip.distribution.epmd;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an EPMD request fails or the embedded EPMD cannot start. The message gives
 * the host, port, cause and fix, so it can be logged or shown to an operator as it is.
 */
public final class EpmdException extends IOException {

	private final Reason reason;

	EpmdException(Reason reason, String message, @Nullable Throwable cause) {
		super(message, cause);
		this.reason = reason;
	}

	/**
	 * Return what went wrong, for callers that act on it.
	 * @return what went wrong
	 */
	public Reason getReason() {
		return this.reason;
	}

	/**
	 * The kind of failure.
	 */
	public enum Reason {

		/**
		 * The connection failed: nothing listens on the port, or there is no route.
		 */
		UNREACHABLE,

		/**
		 * The connection succeeded, but the response was not complete in time.
		 */
		TIMED_OUT,

		/**
		 * The connection closed before the response was complete, or a registration's
		 * connection was lost.
		 */
		CLOSED,

		/**
		 * EPMD refused a registration because the name is in use, or {@link NodePorts}
		 * found no node with the name.
		 */
		REFUSED,

		/**
		 * The response violates the protocol.
		 */
		MALFORMED,

		/**
		 * The port could not be bound for the embedded EPMD.
		 */
		PORT_UNAVAILABLE

	}

}
