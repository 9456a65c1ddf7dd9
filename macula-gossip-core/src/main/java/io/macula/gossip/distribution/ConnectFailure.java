package io.macula.gossip.distribution;

import java.io.IOException;
import java.net.ConnectException;

import javax.net.ssl.SSLException;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.epmd.EpmdException;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Why an attempt to link has failed.
 *
 * @param kind what decisions depend on
 * @param description a human-readable reason, with the fix if there is one
 * @param responder the node that responded instead of the dialled one, if any
 */
public record ConnectFailure(Kind kind, String description, @Nullable NodeName responder) {

	public static ConnectFailure of(String description) {
		return new ConnectFailure(Kind.OTHER, description, null);
	}

	public static ConnectFailure of(IOException failure) {
		if (failure instanceof EpmdException epmd) {
			return new ConnectFailure(kindOf(epmd), String.valueOf(epmd.getMessage()), null);
		}
		if (!(failure instanceof HandshakeException handshake)) {
			return new ConnectFailure((failure.getCause() instanceof SSLException) ? Kind.TLS_FAILED : Kind.OTHER,
					LogText.messageOf(failure), null);
		}
		Kind kind = switch (handshake.getReason()) {
			case WRONG_COOKIE -> Kind.WRONG_COOKIE;
			case NOT_ALLOWED -> Kind.NOT_ALLOWED;
			case TLS_REFUSED -> Kind.TLS_REFUSED;
			case ENCRYPTION_REQUIRED -> Kind.ENCRYPTION_REQUIRED;
			default -> Kind.OTHER;
		};
		return new ConnectFailure(kind, handshake.description(), handshake.responder());
	}

	private static Kind kindOf(EpmdException failure) {
		return switch (failure.getReason()) {
			case UNREACHABLE ->
				(failure.getCause() instanceof ConnectException) ? Kind.NOT_IN_EPMD : Kind.EPMD_UNREACHABLE;
			case REFUSED -> Kind.NOT_IN_EPMD;
			default -> Kind.OTHER;
		};
	}

	public ConnectFailure describedAs(String description) {
		return new ConnectFailure(this.kind, description, this.responder);
	}

	public boolean isInEpmd() {
		return this.kind == Kind.EPMD_UNREACHABLE || this.kind == Kind.NOT_IN_EPMD;
	}

	public boolean isInTls() {
		return this.kind == Kind.TLS_FAILED || this.kind == Kind.TLS_REFUSED;
	}

	/**
	 * The failures that callers tell apart.
	 */
	public enum Kind {

		/** The nodes have different cookies. */
		WRONG_COOKIE,

		/** The TLS handshake failed, as with a certificate for another host. */
		TLS_FAILED,

		/** The nodes have no key or algorithm for TLS in common. */
		TLS_REFUSED,

		/** The other node does not encrypt, which this one requires. */
		ENCRYPTION_REQUIRED,

		/** One node has refused the other on purpose. */
		NOT_ALLOWED,

		/** A connection to EPMD has timed out, or has no route. */
		EPMD_UNREACHABLE,

		/** The host has no EPMD, or the node is not registered there. */
		NOT_IN_EPMD,

		/** Anything else. */
		OTHER

	}

}
