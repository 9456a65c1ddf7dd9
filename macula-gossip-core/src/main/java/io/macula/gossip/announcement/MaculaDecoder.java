package io.macula.gossip.announcement;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

import io.macula.gossip.NodeName;

/**
 * Reads datagrams of the {@link MaculaFormat}.
 */
final class MaculaDecoder implements AnnouncementDecoder {

	private static final int MAX_TIME_DIGITS = 18;

	private static final int MAX_PORT = 65_535;

	private final SignatureVerifier signatures;

	MaculaDecoder(List<Secret> secrets) {
		this.signatures = new SignatureVerifier(secrets);
	}

	@Override
	public Decoded decode(byte[] buffer, int length) {
		if (startsWith(buffer, length, MaculaFormat.ANNOUNCEMENT_PREFIX)) {
			return decodeAnnouncement(buffer, length);
		}
		if (startsWith(buffer, length, MaculaFormat.LEAVE_PREFIX)) {
			return decodeLeave(buffer, length);
		}
		return Decoded.Refusal.FOREIGN;
	}

	private Decoded decodeAnnouncement(byte[] buffer, int length) {
		int separator = indexOf(buffer, length, MaculaFormat.ANNOUNCEMENT_SEPARATOR);
		int linkPort = (separator != -1) ? linkPort(buffer, separator + 1, length) : 0;
		if (this.signatures.isRequired()) {
			if (separator == -1 || linkPort != 0) {
				return Decoded.Refusal.UNSIGNED;
			}
			if (!this.signatures.isValid(buffer, separator, separator + 1, length)) {
				return Decoded.Refusal.FORGED;
			}
		}
		int end = (separator != -1) ? separator : length;
		String name = text(buffer, MaculaFormat.ANNOUNCEMENT_PREFIX.length, end);
		return NodeName.isValid(name) ? new Decoded.Announcement(new NodeName(name), linkPort)
				: Decoded.Refusal.MALFORMED;
	}

	/**
	 * Read the port hint that may replace the signature. A real signature is never such a
	 * small number.
	 * @return the port, or 0 if the field is not a port hint
	 */
	private static int linkPort(byte[] buffer, int start, int end) {
		if (end - start != MaculaFormat.SIGNATURE_DIGITS) {
			return 0;
		}
		int port = 0;
		for (int i = start; i < end; i++) {
			int digit = Character.digit(buffer[i], 16);
			if (digit == -1 || port > MAX_PORT / 16) {
				return 0;
			}
			port = 16 * port + digit;
		}
		return port;
	}

	private Decoded decodeLeave(byte[] buffer, int length) {
		int start = MaculaFormat.LEAVE_PREFIX.length;
		int end = length;
		int signature = length - MaculaFormat.SIGNATURE_DIGITS;
		// A timestamp has far fewer digits, so a last field of this length is a signature
		boolean signed = signature - 1 > start && buffer[signature - 1] == MaculaFormat.LEAVE_SEPARATOR
				&& SignatureVerifier.isHexadecimal(buffer, signature, length);
		if (signed) {
			end = signature - 1;
		}
		if (this.signatures.isRequired()) {
			if (!signed) {
				return Decoded.Refusal.UNSIGNED;
			}
			if (!this.signatures.isValid(buffer, end, signature, length)) {
				return Decoded.Refusal.FORGED;
			}
		}
		return parseLeave(text(buffer, start, end));
	}

	private Decoded parseLeave(String text) {
		int separator = text.lastIndexOf(MaculaFormat.LEAVE_SEPARATOR);
		String time = text.substring(separator + 1);
		boolean hasTime = separator != -1 && !time.isEmpty() && time.length() <= MAX_TIME_DIGITS
				&& time.chars().allMatch((character) -> character >= '0' && character <= '9');
		if (!hasTime || !NodeName.isValid(text.substring(0, separator))) {
			return Decoded.Refusal.MALFORMED;
		}
		return new Decoded.Leave(new NodeName(text.substring(0, separator)), Long.parseLong(time));
	}

	static boolean startsWith(byte[] buffer, int length, byte[] prefix) {
		return length >= prefix.length && Arrays.equals(buffer, 0, prefix.length, prefix, 0, prefix.length);
	}

	private static int indexOf(byte[] buffer, int length, byte wanted) {
		for (int i = 0; i < length; i++) {
			if (buffer[i] == wanted) {
				return i;
			}
		}
		return -1;
	}

	/**
	 * Decode UTF-8. Invalid bytes become U+FFFD, which no announcement may contain, so
	 * the result is then empty.
	 */
	static String text(byte[] buffer, int start, int end) {
		String text = new String(buffer, start, end - start, StandardCharsets.UTF_8);
		return (text.indexOf('\uFFFD') == -1) ? text : "";
	}

}
