package io.macula.gossip.etf;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * UTF-8 that never replaces what it cannot convert, as the JDK's String methods do.
 */
final class Utf8 {

	private Utf8() {
	}

	static @Nullable String decode(byte[] bytes, int offset, int length) {
		if (isAscii(bytes, offset, length)) {
			return new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
		}
		try {
			// A fresh decoder reports malformed input
			return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, offset, length)).toString();
		}
		catch (CharacterCodingException ex) {
			return null;
		}
	}

	static byte[] encode(String text) {
		if (isAscii(text)) {
			return text.getBytes(StandardCharsets.ISO_8859_1);
		}
		try {
			ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
			byte[] bytes = new byte[encoded.remaining()];
			encoded.get(bytes);
			return bytes;
		}
		catch (CharacterCodingException ex) {
			throw new IllegalArgumentException("Text with an unpaired surrogate cannot be encoded as UTF-8", ex);
		}
	}

	private static boolean isAscii(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (text.charAt(i) >= 0x80) {
				return false;
			}
		}
		return true;
	}

	private static boolean isAscii(byte[] bytes, int offset, int length) {
		for (int i = offset; i < offset + length; i++) {
			if (bytes[i] < 0) {
				return false;
			}
		}
		return true;
	}

}
