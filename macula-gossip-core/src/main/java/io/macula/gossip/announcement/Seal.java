package io.macula.gossip.announcement;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;

import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;

/**
 * Encrypts and authenticates a datagram of the {@link AuthenticatedGossipFormat}: a
 * header, a random nonce, and AES-256-GCM with the header as associated data. Not
 * thread-safe.
 */
final class Seal {

	private static final byte[] HEADER = { 'L', 'C', 'A', 'G', 1 };

	private static final int NONCE_BYTES = 12;

	private static final int TAG_BYTES = 16;

	private static final int START = HEADER.length + NONCE_BYTES;

	private static final SecureRandom RANDOM = new SecureRandom();

	private final SecretKeySpec key;

	private final Cipher cipher;

	Seal(Secret secret) {
		this.key = new SecretKeySpec(
				secret.hkdf("libcluster authenticated gossip v1".getBytes(StandardCharsets.US_ASCII),
						"aes-256-gcm".getBytes(StandardCharsets.US_ASCII)),
				"AES");
		try {
			this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("AES-GCM is not available in this Java runtime", ex);
		}
	}

	static boolean hasHeader(byte[] buffer, int length) {
		return length >= HEADER.length && Arrays.equals(buffer, 0, HEADER.length, HEADER, 0, HEADER.length);
	}

	byte[] close(byte[] plain) {
		byte[] nonce = new byte[NONCE_BYTES];
		RANDOM.nextBytes(nonce);
		byte[] datagram = Arrays.copyOf(HEADER, START + plain.length + TAG_BYTES);
		System.arraycopy(nonce, 0, datagram, HEADER.length, NONCE_BYTES);
		try {
			init(Cipher.ENCRYPT_MODE, datagram).doFinal(plain, 0, plain.length, datagram, START);
			return datagram;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Return the plaintext, or {@code null} if the datagram was not sealed with this key.
	 */
	byte @Nullable [] open(byte[] buffer, int length) {
		try {
			return (length >= START + TAG_BYTES)
					? init(Cipher.DECRYPT_MODE, buffer).doFinal(buffer, START, length - START) : null;
		}
		catch (AEADBadTagException ex) {
			return null;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private Cipher init(int mode, byte[] datagram) throws GeneralSecurityException {
		this.cipher.init(mode, this.key,
				new GCMParameterSpec(TAG_BYTES * Byte.SIZE, datagram, HEADER.length, NONCE_BYTES));
		this.cipher.updateAAD(HEADER);
		return this.cipher;
	}

}
