package io.macula.gossip.service.diagnostics;

import io.macula.gossip.service.config.CookieChoice;
import org.jspecify.annotations.Nullable;

/**
 * Explains a failed handshake in terms of the secret, for users who never set a cookie.
 */
public final class KeyMismatch {

	private KeyMismatch() {
	}

	/**
	 * Return the explanation, or {@code null} if the handshake's own reason is adequate.
	 */
	public static @Nullable String explain(@Nullable CookieChoice cookies) {
		if (cookies == null || cookies.isExplicit()) {
			return null;
		}
		return cookies.open()
				? "it does not accept this node, which has no secret. If it has a macula.gossip.secret or a cookie, set the same one here; otherwise see its log"
				: "it does not have this node's secret. Set the same macula.gossip.secret there, or on a BEAM node the cookie that is derived from it";
	}

}
