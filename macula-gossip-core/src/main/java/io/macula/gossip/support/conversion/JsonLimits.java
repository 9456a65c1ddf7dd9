package io.macula.gossip.support.conversion;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Map;
import java.util.function.ToLongFunction;

import io.macula.gossip.UnreadableMessageException;
import org.jspecify.annotations.Nullable;

/**
 * Checks a received value before it is written as JSON. That text can be six times the
 * size of the message, and the time to format a number grows faster than its length.
 */
public final class JsonLimits {

	/**
	 * Maximum size of a value that is converted through JSON, which takes about seven
	 * times as much memory.
	 */
	public static final long MAX_CONVERTED_BYTES = Runtime.getRuntime().maxMemory() / 16;

	/**
	 * Maximum size of received JSON. Reading a long text takes about six times as much
	 * memory.
	 */
	public static final long MAX_READ_BYTES = Runtime.getRuntime().maxMemory() / 10;

	/**
	 * A control character takes the most, as an escape.
	 */
	private static final int MAX_CHARACTER_BYTES = 6;

	/**
	 * About 1,000 digits, the most that Jackson reads.
	 */
	private static final int MAX_BITS = 3_322;

	private JsonLimits() {
	}

	/**
	 * Return whether a value is a number that is too long to format or convert.
	 */
	public static boolean isLargeNumber(@Nullable Object value) {
		return bitLength(value) > MAX_BITS;
	}

	/**
	 * Return whether the JSON of a value would certainly exceed a size.
	 * @param value maps, collections and scalar values
	 * @param maxBytes the size
	 * @throws UnreadableMessageException if the value contains a large number
	 */
	public static boolean exceeds(@Nullable Object value, long maxBytes) {
		return MAX_CHARACTER_BYTES * size(value, String::length) > maxBytes
				&& size(value, JsonLimits::quotedSize) > maxBytes;
	}

	/**
	 * Return whether a value is too large to be converted through JSON. A text outside
	 * Latin-1 counts twice, as it does in the JVM's memory.
	 * @param value maps, collections and scalar values
	 */
	public static boolean isTooLargeToConvert(@Nullable Object value) {
		return exceeds(value, MAX_CONVERTED_BYTES / 2) && size(value, (text) -> quotedSize(text)
				* (text.chars().anyMatch((next) -> next > 0xFF) ? 2 : 1)) > MAX_CONVERTED_BYTES;
	}

	private static long size(@Nullable Object value, ToLongFunction<String> textSize) {
		if (value instanceof Map<?, ?> map) {
			return size(map.keySet(), textSize) + size(map.values(), textSize) - 1;
		}
		if (value instanceof Collection<?> values) {
			long size = 1;
			for (Object element : values) {
				size += size(element, textSize) + 1;
			}
			return size;
		}
		if (isLargeNumber(value)) {
			throw new UnreadableMessageException("A number has more than about 1,000 digits");
		}
		if (value instanceof String text) {
			return textSize.applyAsLong(text);
		}
		return (value instanceof byte[] bytes) ? bytes.length : 1 + bitLength(value) / 4;
	}

	private static long quotedSize(String text) {
		long size = text.length() + 2L;
		for (int index = 0; index < text.length(); index++) {
			char next = text.charAt(index);
			if (next < ' ') {
				size += ("\b\t\n\f\r".indexOf(next) >= 0) ? 1 : 5;
			}
			else if (next > 0x7F || next == '"' || next == '\\') {
				size++;
			}
		}
		return size;
	}

	private static int bitLength(@Nullable Object value) {
		if (value instanceof BigDecimal number) {
			return number.unscaledValue().bitLength();
		}
		return (value instanceof BigInteger number) ? number.bitLength() : 0;
	}

}
