package io.macula.gossip.distribution.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.util.Arrays;
import java.util.HexFormat;

import io.macula.gossip.distribution.handshake.Cookie;

/**
 * The Ed25519 key pair that every node with a cookie derives from it. The derivation is a
 * wire format.
 *
 * @param key the private key
 * @param certificate carries the public key; nothing else in it is checked
 */
record DerivedIdentity(PrivateKey key, X509Certificate certificate) {

	private static final String ALGORITHM = "Ed25519";

	/** The JDK's own, because its TLS does not take the keys of others. */
	private static final String PROVIDER = "SunEC";

	private static final int INTEGER = 0x02;

	private static final int BIT_STRING = 0x03;

	private static final int OID = 0x06;

	private static final int UTF8_STRING = 0x0c;

	private static final int GENERALIZED_TIME = 0x18;

	private static final int SEQUENCE = 0x30;

	private static final int SET = 0x31;

	/**
	 * Return the TLS server name that selects a cookie's identity.
	 */
	static String nameOf(Cookie cookie) {
		return "k" + HexFormat.of().formatHex(cookie.derive("macula-tls-name"), 0, 8);
	}

	static DerivedIdentity of(Cookie cookie) throws GeneralSecurityException {
		byte[] seed = cookie.derive("macula-tls-key");
		KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM, PROVIDER);
		// The JDK has no other way to compute the public key of a given private key
		generator.initialize(NamedParameterSpec.ED25519, new SecureRandom() {

			@Override
			public void nextBytes(byte[] bytes) {
				System.arraycopy(seed, 0, bytes, 0, Math.min(seed.length, bytes.length));
			}

		});
		KeyPair pair = generator.generateKeyPair();
		if (!(pair.getPrivate() instanceof EdECPrivateKey key && Arrays.equals(key.getBytes().orElse(null), seed))) {
			throw new InvalidKeyException(
					"The provider %s did not use the given seed".formatted(generator.getProvider()));
		}
		return new DerivedIdentity(pair.getPrivate(), new DerivedCertificate(selfSigned(pair), pair.getPublic()));
	}

	/**
	 * Write a version 1 certificate (RFC 5280, RFC 8410).
	 */
	private static X509Certificate selfSigned(KeyPair pair) throws GeneralSecurityException {
		byte[] algorithm = der(SEQUENCE, der(OID, new byte[] { 43, 101, 112 }));
		byte[] name = der(SEQUENCE,
				der(SET, der(SEQUENCE, der(OID, new byte[] { 85, 4, 3 }), der(UTF8_STRING, ascii("macula-gossip")))));
		byte[] validity = der(SEQUENCE, der(GENERALIZED_TIME, ascii("20000101000000Z")),
				der(GENERALIZED_TIME, ascii("99991231235959Z")));
		byte[] signed = der(SEQUENCE, der(INTEGER, new byte[] { 1 }), algorithm, name, validity, name,
				pair.getPublic().getEncoded());
		Signature signature = Signature.getInstance(ALGORITHM, PROVIDER);
		signature.initSign(pair.getPrivate());
		signature.update(signed);
		byte[] certificate = der(SEQUENCE, signed, algorithm, der(BIT_STRING, new byte[1], signature.sign()));
		return (X509Certificate) CertificateFactory.getInstance("X.509", "SUN")
			.generateCertificate(new ByteArrayInputStream(certificate));
	}

	/**
	 * Encode a value of up to 255 bytes.
	 */
	private static byte[] der(int tag, byte[]... parts) {
		int length = Arrays.stream(parts).mapToInt((part) -> part.length).sum();
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		bytes.write(tag);
		if (length > Byte.MAX_VALUE) {
			bytes.write(0x81);
		}
		bytes.write(length);
		Arrays.stream(parts).forEach(bytes::writeBytes);
		return bytes.toByteArray();
	}

	private static byte[] ascii(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	@Override
	public String toString() {
		return "DerivedIdentity[not shown]";
	}

}
