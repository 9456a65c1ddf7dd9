package io.macula.gossip.announcement;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The wire format of the challenge and response with which a node proves that it has the
 * key. It is specific to this library, and the same for every {@link AnnouncementFormat}.
 * <p>
 * A challenge is {@code MACULA_ASK:}, a nonce as 32 hexadecimal digits, hyphens, {@code
 * +}, the name of the challenged node in UTF-8, and the HMAC-SHA256 of all that as 64
 * digits. A response is {@code MACULA_PROOF:}, the same nonce, the TCP link port as 4
 * digits, the incarnation as 8 digits, hyphens, {@code +}, the name, and the HMAC of all
 * that under the challenge's key. The MAC covers the prefix, so neither message can pass
 * for the other. The hyphens pad both to the same length, a multiple of 16 bytes.
 * <p>
 * A nonce ends with the bytes {@code TLS?}. A node that encrypts links changes them to
 * {@code TLS!} in its response, under the MAC. Any other nonce is echoed as it is.
 * <p>
 * Neither message contains a {@code |}, because Erlang's macula ignores datagrams without
 * one. libcluster with a secret logs a warning for datagrams whose length is not a
 * multiple of 16 (3.5, {@code decrypt}). Immutable and thread-safe, except for the
 * {@link Decoder}.
 */
public final class ChallengeFormat {

	/**
	 * The length of a nonce in bytes.
	 */
	public static final int NONCE_BYTES = 16;

	private static final byte[] CHALLENGE_PREFIX = "MACULA_ASK:".getBytes(StandardCharsets.US_ASCII);

	private static final byte[] RESPONSE_PREFIX = "MACULA_PROOF:".getBytes(StandardCharsets.US_ASCII);

	private static final byte PADDING = '-';

	private static final byte PADDING_END = '+';

	private static final int BLOCK_BYTES = 16;

	private static final byte[] KEY_LABEL = "macula-proof".getBytes(StandardCharsets.US_ASCII);

	private static final int NONCE_DIGITS = 2 * NONCE_BYTES;

	private static final int PORT_DIGITS = 4;

	private static final int INCARNATION_DIGITS = 8;

	private static final int MAC_DIGITS = 2 * SignatureVerifier.MAC_BYTES;

	private static final int MAX_PORT = 65535;

	private static final HexFormat HEX = HexFormat.of().withUpperCase();

	private static final byte[] ENCRYPTION_QUERY = "TLS?".getBytes(StandardCharsets.US_ASCII);

	private static final String ASKS = HEX.formatHex(ENCRYPTION_QUERY);

	private static final String ENCRYPTS = HEX.formatHex("TLS!".getBytes(StandardCharsets.US_ASCII));

	private final List<Secret> keys;

	/**
	 * Create a format.
	 * @param keys the accepted keys, at least one; the first is this node's own
	 */
	public ChallengeFormat(List<Secret> keys) {
		this.keys = List.copyOf(keys);
	}

	/**
	 * Derive a key that reveals neither the secret nor the cookie.
	 * @param secret the secret of the announcements, or empty
	 * @param cookie the cookie of the links, or empty
	 * @return the HMAC-SHA256, with the label {@code macula-proof}, of both: the HKDF
	 * extract step of RFC 5869
	 */
	public static Secret key(String secret, String cookie) {
		byte[] first = secret.getBytes(StandardCharsets.UTF_8);
		byte[] second = cookie.getBytes(StandardCharsets.UTF_8);
		byte[] both = ByteBuffer.allocate(Integer.BYTES + first.length + second.length)
			.putInt(first.length)
			.put(first)
			.put(second)
			.array();
		return Secret.of(Secret.of(KEY_LABEL).sign(both));
	}

	/**
	 * Generate a nonce for a challenge.
	 * @return {@value #NONCE_BYTES} bytes, all but the last four random
	 */
	public static byte[] newNonce() {
		byte[] nonce = new byte[NONCE_BYTES];
		Randomness.SECURE.nextBytes(nonce);
		System.arraycopy(ENCRYPTION_QUERY, 0, nonce, NONCE_BYTES - ENCRYPTION_QUERY.length, ENCRYPTION_QUERY.length);
		return nonce;
	}

	/**
	 * Return whether a datagram begins as a challenge or a response does.
	 */
	public static boolean hasPrefix(byte[] buffer, int length) {
		return MaculaDecoder.startsWith(buffer, length, CHALLENGE_PREFIX)
				|| MaculaDecoder.startsWith(buffer, length, RESPONSE_PREFIX);
	}

	/**
	 * Return the number of keys.
	 * @return one or more
	 */
	public int keys() {
		return this.keys.size();
	}

	/**
	 * Encode a challenge.
	 * @param node the node to challenge
	 * @param nonce {@value #NONCE_BYTES} unpredictable bytes
	 * @param key the zero-based index of the key to sign with
	 * @return the bytes to send
	 */
	public byte[] challenge(NodeName node, byte[] nonce, int key) {
		return signed(key, CHALLENGE_PREFIX, HEX.formatHex(nonce), "", node);
	}

	/**
	 * Encode the response to a challenge.
	 * @param challenge the challenge
	 * @param port the TCP port at which this node accepts links, 1 to 65535
	 * @param incarnation the incarnation of this node, 0 to 4294967295; 0 for none yet
	 * @param encrypts whether this node encrypts links
	 * @return the bytes to send, of the same length as the challenge
	 */
	public byte[] response(Decoded.Challenge challenge, int port, long incarnation, boolean encrypts) {
		String numbers = HEX.toHexDigits(port, PORT_DIGITS) + HEX.toHexDigits(incarnation, INCARNATION_DIGITS);
		return signed(challenge.key(), RESPONSE_PREFIX,
				encrypts ? replaceEnd(challenge.nonce(), ASKS, ENCRYPTS) : challenge.nonce(), numbers,
				challenge.node());
	}

	private static String replaceEnd(String nonce, String end, String replacement) {
		return nonce.endsWith(end) ? nonce.substring(0, nonce.length() - end.length()) + replacement : nonce;
	}

	/**
	 * Create a decoder for one receiving thread.
	 * @return a new decoder
	 */
	public Decoder newDecoder() {
		return new Decoder(this.keys);
	}

	private byte[] signed(int key, byte[] prefix, String nonce, String numbers, NodeName node) {
		byte[] name = node.value().getBytes(StandardCharsets.UTF_8);
		int least = RESPONSE_PREFIX.length + NONCE_DIGITS + PORT_DIGITS + INCARNATION_DIGITS + 1 + name.length
				+ MAC_DIGITS;
		ByteBuffer whole = ByteBuffer.allocate((least + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES)
			.put(prefix)
			.put((nonce + numbers).getBytes(StandardCharsets.US_ASCII));
		while (whole.remaining() > 1 + name.length + MAC_DIGITS) {
			whole.put(PADDING);
		}
		whole.put(PADDING_END).put(name);
		byte[] mac = this.keys.get(key).sign(Arrays.copyOf(whole.array(), whole.position()));
		return whole.put(HEX.formatHex(mac).getBytes(StandardCharsets.US_ASCII)).array();
	}

	/**
	 * Holder that creates the random generator only when the first challenge is sent.
	 */
	private static final class Randomness {

		private static final SecureRandom SECURE = new SecureRandom();

	}

	/**
	 * Decodes challenges and responses. Not thread-safe.
	 */
	public static final class Decoder {

		private final SignatureVerifier signatures;

		private Decoder(List<Secret> keys) {
			this.signatures = new SignatureVerifier(keys);
		}

		/**
		 * Decode one datagram. Never throws, whatever the datagram contains.
		 * @param buffer the datagram, starting at offset 0; neither retained nor modified
		 * @param length the length of the datagram in bytes
		 * @return a challenge, a response, or the reason for refusing it; {@code null} if
		 * it has neither prefix
		 */
		public @Nullable Decoded decode(byte[] buffer, int length) {
			boolean challenge = MaculaDecoder.startsWith(buffer, length, CHALLENGE_PREFIX);
			if (!challenge && !MaculaDecoder.startsWith(buffer, length, RESPONSE_PREFIX)) {
				return null;
			}
			int nonce = challenge ? CHALLENGE_PREFIX.length : RESPONSE_PREFIX.length;
			int numbers = nonce + NONCE_DIGITS;
			int numbersEnd = numbers + (challenge ? 0 : PORT_DIGITS + INCARNATION_DIGITS);
			int mac = length - MAC_DIGITS;
			int name = afterPadding(buffer, numbersEnd, mac);
			if (mac <= name) {
				return Decoded.Refusal.MALFORMED;
			}
			OptionalInt signer = this.signatures.findSigner(buffer, mac, mac, length);
			if (signer.isEmpty()) {
				return Decoded.Refusal.FORGED;
			}
			int key = signer.getAsInt();
			String text = MaculaDecoder.text(buffer, name, mac);
			if (!NodeName.isValid(text) || !SignatureVerifier.isHexadecimal(buffer, nonce, numbersEnd)) {
				return Decoded.Refusal.MALFORMED;
			}
			String digits = MaculaDecoder.text(buffer, nonce, numbers);
			return challenge ? new Decoded.Challenge(new NodeName(text), digits, key)
					: response(new NodeName(text), digits, buffer, numbers, numbersEnd, key);
		}

		/**
		 * Read a challenge without checking its signature. It must not be answered.
		 * @param buffer the datagram, starting at offset 0
		 * @param length the length of the datagram in bytes
		 * @return the challenge with the key -1, or {@code null} if it is not one
		 */
		public static Decoded.@Nullable Challenge readUnverified(byte[] buffer, int length) {
			int nonceEnd = CHALLENGE_PREFIX.length + NONCE_DIGITS;
			int mac = length - MAC_DIGITS;
			int name = afterPadding(buffer, nonceEnd, mac);
			if (!MaculaDecoder.startsWith(buffer, length, CHALLENGE_PREFIX) || mac <= name) {
				return null;
			}
			String text = MaculaDecoder.text(buffer, name, mac);
			return NodeName.isValid(text) ? new Decoded.Challenge(new NodeName(text),
					MaculaDecoder.text(buffer, CHALLENGE_PREFIX.length, nonceEnd), -1) : null;
		}

		/**
		 * Return the offset of the name, or the end if the padding is not terminated.
		 */
		private static int afterPadding(byte[] buffer, int start, int end) {
			int position = start;
			while (position < end && buffer[position] == PADDING) {
				position++;
			}
			return (position < end && buffer[position] == PADDING_END) ? position + 1 : Math.max(start, end);
		}

		private static Decoded response(NodeName node, String nonce, byte[] buffer, int start, int end, int key) {
			String numbers = MaculaDecoder.text(buffer, start, end);
			int port = HexFormat.fromHexDigits(numbers, 0, PORT_DIGITS);
			long incarnation = HexFormat.fromHexDigitsToLong(numbers, PORT_DIGITS, PORT_DIGITS + INCARNATION_DIGITS);
			return (port >= 1 && port <= MAX_PORT) ? new Decoded.Response(node, replaceEnd(nonce, ENCRYPTS, ASKS), port,
					incarnation, key, nonce.endsWith(ENCRYPTS)) : Decoded.Refusal.MALFORMED;
		}

	}

}
