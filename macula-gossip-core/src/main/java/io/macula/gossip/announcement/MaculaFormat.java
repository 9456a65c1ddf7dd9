package io.macula.gossip.announcement;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

import io.macula.gossip.NodeName;

/**
 * Format of Erlang's {@code macula_cluster_gossip} (macula 0.20.5).
 * <p>
 * An announcement is {@code MACULA_GOSSIP:} and the node name in UTF-8. With a secret,
 * {@code |} and the HMAC-SHA256 of all preceding bytes follow, as 64 upper-case
 * hexadecimal digits. Without a secret, a node may put its TCP link port there, also as
 * 64 digits. An Erlang node without a secret ignores that field. One with a secret treats
 * 64 digits as a wrong signature, but crashes on fewer.
 * <p>
 * The leave message is specific to this library: {@code MACULA_FAREWELL:}, the name,
 * {@code #}, the time in milliseconds and, with a secret, {@code #} and the HMAC of all
 * preceding bytes. It contains no {@code |}, because an Erlang node ignores a datagram
 * without one but crashes on a validly signed one with another prefix.
 */
public final class MaculaFormat implements AnnouncementFormat {

	static final byte[] ANNOUNCEMENT_PREFIX = "MACULA_GOSSIP:".getBytes(StandardCharsets.US_ASCII);

	static final byte[] LEAVE_PREFIX = "MACULA_FAREWELL:".getBytes(StandardCharsets.US_ASCII);

	static final byte ANNOUNCEMENT_SEPARATOR = '|';

	static final byte LEAVE_SEPARATOR = '#';

	/**
	 * The number of digits in a signature, or in the port hint that replaces it.
	 */
	static final int SIGNATURE_DIGITS = 2 * SignatureVerifier.MAC_BYTES;

	private static final int PORT_DIGITS = 4;

	private static final HexFormat HEX = HexFormat.of().withUpperCase();

	private final List<Secret> secrets;

	private final int cacheSize;

	/**
	 * Create a format.
	 * @param secrets the accepted secrets, of which the first signs; empty for none
	 * @param cacheSize how many announcements a decoder caches to avoid verifying them
	 * again, at least 1
	 */
	public MaculaFormat(List<Secret> secrets, int cacheSize) {
		this.secrets = List.copyOf(secrets);
		this.cacheSize = cacheSize;
	}

	@Override
	public byte[] announcement(NodeName node, int linkPort) {
		byte[] name = node.value().getBytes(StandardCharsets.UTF_8);
		byte[] content = concatenate(ANNOUNCEMENT_PREFIX, name);
		if (!this.secrets.isEmpty() || linkPort == 0) {
			return signed(content, ANNOUNCEMENT_SEPARATOR);
		}
		String digits = "0".repeat(SIGNATURE_DIGITS - PORT_DIGITS) + HEX.toHexDigits(linkPort, PORT_DIGITS);
		return concatenate(content, new byte[] { ANNOUNCEMENT_SEPARATOR }, digits.getBytes(StandardCharsets.US_ASCII));
	}

	@Override
	public byte[] leave(NodeName node, long epochMillis) {
		byte[] text = (node.value() + (char) LEAVE_SEPARATOR + epochMillis).getBytes(StandardCharsets.UTF_8);
		return signed(concatenate(LEAVE_PREFIX, text), LEAVE_SEPARATOR);
	}

	@Override
	public AnnouncementDecoder newDecoder() {
		return new CachingDecoder(new MaculaDecoder(this.secrets), this.cacheSize);
	}

	/**
	 * Return whether a datagram begins as those of this format do.
	 */
	public static boolean hasPrefix(byte[] buffer, int length) {
		return MaculaDecoder.startsWith(buffer, length, ANNOUNCEMENT_PREFIX)
				|| MaculaDecoder.startsWith(buffer, length, LEAVE_PREFIX);
	}

	private byte[] signed(byte[] content, byte separator) {
		if (this.secrets.isEmpty()) {
			return content;
		}
		byte[] mac = this.secrets.get(0).sign(content);
		byte[] digits = HEX.formatHex(mac).getBytes(StandardCharsets.US_ASCII);
		return concatenate(content, new byte[] { separator }, digits);
	}

	private static byte[] concatenate(byte[]... parts) {
		ByteArrayOutputStream whole = new ByteArrayOutputStream();
		for (byte[] part : parts) {
			whole.writeBytes(part);
		}
		return whole.toByteArray();
	}

}
