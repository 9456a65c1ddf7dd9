package io.macula.gossip.distribution.handshake;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;

/**
 * Erlang's magic cookie, the secret that two nodes must share to link. Only digests made
 * with it are sent, and {@link #toString()} does not show it. Immutable; equal by text.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Distribution Handshake".
 */
public final class Cookie {

	/**
	 * Maximum length in characters, because a cookie is an atom in Erlang.
	 */
	public static final int MAX_LENGTH = 255;

	/**
	 * The text of the default cookie. It is public, so it provides no access control.
	 */
	public static final String WELL_KNOWN_TEXT = "macula";

	/**
	 * The default cookie, used by open clusters.
	 */
	public static final Cookie WELL_KNOWN = of(WELL_KNOWN_TEXT);

	private final byte[] text;

	private final boolean wellKnown;

	private Cookie(byte[] text) {
		this.text = text;
		this.wellKnown = Arrays.equals(text, WELL_KNOWN_TEXT.getBytes(StandardCharsets.ISO_8859_1));
	}

	/**
	 * Create a cookie.
	 * @param text 1 to {@value #MAX_LENGTH} characters of ISO 8859-1, the only ones that
	 * Erlang can digest
	 * @return the cookie
	 * @throws IllegalArgumentException if the text is empty, too long or has other
	 * characters; the message does not include the text
	 */
	public static Cookie of(String text) {
		if (text.isEmpty() || text.length() > MAX_LENGTH) {
			throw new IllegalArgumentException(
					"A cookie must have 1 to %d characters; this one has %d".formatted(MAX_LENGTH, text.length()));
		}
		if (!StandardCharsets.ISO_8859_1.newEncoder().canEncode(text)) {
			throw new IllegalArgumentException("A cookie must contain only ISO 8859-1 characters, preferably ASCII");
		}
		return new Cookie(text.getBytes(StandardCharsets.ISO_8859_1));
	}

	/**
	 * Return whether this is the well-known default cookie.
	 * @return {@code true} for the cookie of open clusters
	 */
	public boolean isWellKnown() {
		return this.wellKnown;
	}

	/**
	 * Compute the response to a challenge: MD5 over the cookie and the challenge's
	 * decimal digits.
	 * @param challenge the challenge, an unsigned 32-bit number
	 * @return the digest, 16 bytes
	 */
	public byte[] digest(int challenge) {
		try {
			MessageDigest md5 = MessageDigest.getInstance("MD5");
			md5.update(this.text);
			return md5.digest(Integer.toUnsignedString(challenge).getBytes(StandardCharsets.US_ASCII));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("This JVM has no MD5, which Erlang's distribution needs: "
					+ "allow it in the security settings or use connection mode 'heartbeat'", ex);
		}
	}

	/**
	 * Derive bytes that do not reveal the cookie.
	 * @param label names their purpose
	 * @return the HMAC-SHA256 of the label under the cookie
	 */
	public byte[] derive(String label) {
		try {
			Mac mac = Mac.getInstance("HmacSHA256");
			mac.init(new SecretKeySpec(this.text, mac.getAlgorithm()));
			return mac.doFinal(label.getBytes(StandardCharsets.US_ASCII));
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("This Java runtime cannot compute HmacSHA256", ex);
		}
	}

	boolean verify(int challenge, byte[] digest) {
		return MessageDigest.isEqual(digest(challenge), digest);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Cookie cookie && MessageDigest.isEqual(this.text, cookie.text);
	}

	@Override
	public int hashCode() {
		return Arrays.hashCode(this.text);
	}

	@Override
	public String toString() {
		return "Cookie[not shown]";
	}

}
