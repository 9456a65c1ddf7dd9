package io.macula.gossip.announcement;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;

import javax.crypto.Mac;

/**
 * Verifies hexadecimal HMAC-SHA256 signatures against the accepted secrets, in constant
 * time for a given number of secrets. Not thread-safe.
 */
final class SignatureVerifier {

	static final int MAC_BYTES = 32;

	private final List<Mac> macs;

	SignatureVerifier(List<Secret> secrets) {
		this.macs = secrets.stream().map(Secret::newMac).toList();
	}

	boolean isRequired() {
		return !this.macs.isEmpty();
	}

	/**
	 * Return whether the digits sign the start of the buffer with any of the secrets.
	 */
	boolean isValid(byte[] buffer, int contentEnd, int digitsStart, int digitsEnd) {
		return findSigner(buffer, contentEnd, digitsStart, digitsEnd).isPresent();
	}

	/**
	 * Find the secret with which the digits sign the start of the buffer.
	 * @param buffer holds the datagram
	 * @param contentEnd where the signed bytes end
	 * @param digitsStart where the digits begin
	 * @param digitsEnd where the digits end
	 * @return the zero-based index of the secret, or empty if none matches
	 */
	OptionalInt findSigner(byte[] buffer, int contentEnd, int digitsStart, int digitsEnd) {
		if (digitsEnd - digitsStart != 2 * MAC_BYTES || !isHexadecimal(buffer, digitsStart, digitsEnd)) {
			return OptionalInt.empty();
		}
		byte[] received = HexFormat.of()
			.parseHex(new String(buffer, digitsStart, 2 * MAC_BYTES, StandardCharsets.US_ASCII));
		int signer = -1;
		for (int i = 0; i < this.macs.size(); i++) {
			Mac mac = this.macs.get(i);
			mac.update(buffer, 0, contentEnd);
			if (MessageDigest.isEqual(mac.doFinal(), received) && signer == -1) {
				signer = i;
			}
		}
		return (signer != -1) ? OptionalInt.of(signer) : OptionalInt.empty();
	}

	static boolean isHexadecimal(byte[] buffer, int start, int end) {
		for (int i = start; i < end; i++) {
			if (!HexFormat.isHexDigit(buffer[i] & 0xFF)) {
				return false;
			}
		}
		return true;
	}

}
