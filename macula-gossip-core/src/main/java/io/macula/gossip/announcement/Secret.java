package io.macula.gossip.announcement;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A key shared by the nodes of a cluster. It exposes neither its text nor its bytes.
 */
public final class Secret {

	private static final String HMAC = "HmacSHA256";

	private final byte[] key;

	private Secret(byte[] key) {
		if (key.length == 0) {
			throw new IllegalArgumentException("The secret must not be empty");
		}
		this.key = key;
	}

	/**
	 * Create a secret from text.
	 * @param text the text, encoded as UTF-8
	 * @return the secret
	 * @throws IllegalArgumentException if the text is empty
	 */
	public static Secret of(String text) {
		return new Secret(text.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Create a secret from bytes.
	 * @param bytes the bytes, at least one
	 * @return the secret
	 */
	static Secret of(byte[] bytes) {
		return new Secret(bytes);
	}

	/**
	 * Create a MAC keyed with this secret, for use by one thread.
	 */
	Mac newMac() {
		try {
			Mac mac = Mac.getInstance(HMAC);
			mac.init(new SecretKeySpec(this.key, HMAC));
			return mac;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("This Java runtime cannot compute " + HMAC, ex);
		}
	}

	/**
	 * Sign a message.
	 * @param message the message
	 * @return its HMAC-SHA256 with this secret, 32 bytes
	 */
	public byte[] sign(byte[] message) {
		return newMac().doFinal(message);
	}

	/**
	 * Derive a key of 32 bytes with HKDF-SHA-256 (RFC 5869), which JDK 17 lacks.
	 */
	byte[] hkdf(byte[] salt, byte[] info) {
		Mac expand = of(of(salt).sign(this.key)).newMac();
		expand.update(info);
		return expand.doFinal(new byte[] { 1 });
	}

	/**
	 * Return a key for encryption.
	 * @return the SHA-256 of the secret
	 */
	byte[] sha256() {
		try {
			return MessageDigest.getInstance("SHA-256").digest(this.key);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-256 is not available in this Java runtime", ex);
		}
	}

	@Override
	public String toString() {
		return "Secret[hidden]";
	}

}
