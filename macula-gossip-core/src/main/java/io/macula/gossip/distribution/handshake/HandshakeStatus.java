package io.macula.gossip.distribution.handshake;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * The status with which the accepting side responds to a name message.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Distribution Handshake",
 * {@code recv_status}.
 */
public enum HandshakeStatus {

	/**
	 * The handshake continues.
	 */
	OK,

	/**
	 * The handshake continues, alongside or instead of the accepting side's own
	 * connection attempt.
	 */
	OK_SIMULTANEOUS,

	/**
	 * The handshake ends, because the accepting side's own connection attempt continues.
	 */
	NOK,

	/**
	 * The handshake ends, because the name or the node is not allowed.
	 */
	NOT_ALLOWED,

	/**
	 * The accepting side already has a link to that name, and asks whether to replace it.
	 */
	ALIVE,

	/**
	 * The response to {@link #ALIVE} that replaces the existing link.
	 */
	TRUE,

	/**
	 * The response to {@link #ALIVE} that keeps the existing link.
	 */
	FALSE;

	String text() {
		return name().toLowerCase(Locale.ROOT);
	}

	static @Nullable HandshakeStatus of(String text) {
		for (HandshakeStatus status : values()) {
			if (status.text().equals(text)) {
				return status;
			}
		}
		return null;
	}

}
