package io.macula.gossip.json;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.macula.gossip.message.ErlangForms;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Converts the values of a tree whose meaning depends on the declared type, for both
 * versions of Jackson. For example, an Erlang binary can be text or bytes, and a list can
 * be a charlist or a keyword list.
 */
public final class TreeCoercions {

	/**
	 * The types that {@link #scalar} applies to.
	 */
	public static final Set<Class<?>> SCALARS = Set.of(String.class, byte[].class, ByteBuffer.class, BigDecimal.class);

	/**
	 * The types that hold raw bytes, to which {@link #refuseText} applies.
	 */
	public static final Set<Class<?>> BYTES = Set.of(byte[].class, Byte[].class, ByteBuffer.class);

	private static final int MAX_DIGITS = 1000;

	private TreeCoercions() {
	}

	/**
	 * Convert text or an embedded value. A binary is text if it is valid UTF-8, and a
	 * channel payload has decimals as text.
	 * @return the result, or {@code null} to leave the value to Jackson
	 */
	public static @Nullable Object scalar(@Nullable Object value, Class<?> type) {
		if (value == null) {
			return null;
		}
		if (type == byte[].class || type == ByteBuffer.class) {
			Object bytes = (value instanceof String text) ? text.getBytes(StandardCharsets.UTF_8) : value;
			if (bytes instanceof byte[] array) {
				return (type == byte[].class) ? array : ByteBuffer.wrap(array);
			}
		}
		else if (value instanceof String text) {
			return (type == BigDecimal.class && text.length() <= MAX_DIGITS) ? new BigDecimal(text) : null;
		}
		throw new IllegalArgumentException(
				"Expected a %s but found raw bytes, a pid or another value without a JSON form"
					.formatted(type.getSimpleName()));
	}

	/**
	 * Keep Jackson from decoding text as Base64 where {@link #BYTES} are expected.
	 */
	public static @Nullable Object refuseText(@Nullable Object value, Class<?> type) {
		Assert.isTrue(!(value instanceof String), "Expected bytes but found text");
		return null;
	}

	/**
	 * Reinterpret a list that Jackson has refused for a type.
	 */
	public static Object list(@Nullable Object list, Class<?> type) {
		Object value = (type == String.class) ? ErlangForms.charlist(list) : ErlangForms.keywords(list);
		if (value == null) {
			throw new IllegalArgumentException("Expected a %s but found a list".formatted(type.getSimpleName()));
		}
		return value;
	}

	public static Collection<?> fieldNames(Object tree) {
		Map<?, ?> fields = (tree instanceof Map<?, ?> map) ? map : ErlangForms.keywords(tree);
		return (fields != null) ? fields.keySet() : Set.of();
	}

	/**
	 * Read a time without a zone, such as Ecto's default timestamp, as UTC.
	 * @param text the text that Jackson has refused for the type
	 */
	public static Optional<Object> naiveTime(String text, Class<?> type) {
		try {
			OffsetDateTime time = LocalDateTime.parse(text).atOffset(ZoneOffset.UTC);
			return Stream.<Object>of(time, time.toInstant(), time.toZonedDateTime())
				.filter(type::isInstance)
				.findFirst();
		}
		catch (DateTimeParseException ex) {
			return Optional.empty();
		}
	}

}
