package io.macula.gossip.cache.digest;

import java.io.IOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Computes a digest of a value's fields, which is equal in two JVMs only if the values
 * are. It calls no method of the application, because {@code equals} may ignore a field,
 * and a getter may run a query.
 */
public final class ValueDigest {

	/** The number of characters in a digest. */
	public static final int LENGTH = 44;

	/** The longest description of a value, which bounds the cost. */
	private static final int MAX_CHARS = 100_000;

	private static final int MAX_DEPTH = 64;

	private static final int MAX_NUMBER_BITS = 4096;

	private static final Set<Class<?>> SCALARS = Set.of(String.class, Boolean.class, Character.class, Byte.class,
			Short.class, Integer.class, Long.class, Float.class, Double.class, UUID.class, URI.class, Locale.class,
			Currency.class);

	private final StringBuilder description = new StringBuilder(256);

	private final List<Object> ancestors = new ArrayList<>();

	private ValueDigest() {
	}

	/**
	 * Return the digest of a value.
	 * @return {@code null} if the value is too large, or has a part that cannot be read
	 */
	public static @Nullable String of(@Nullable Object value) {
		try {
			ValueDigest digest = new ValueDigest();
			if (!digest.add(value)) {
				return null;
			}
			return hash(digest.description);
		}
		catch (IOException | NoSuchAlgorithmException | RuntimeException | LinkageError ex) {
			// Another thread is changing a collection, or a field's class is absent
			return null;
		}
	}

	/**
	 * Unlike {@code getBytes}, an encoder does not replace an unpaired surrogate, but
	 * fails.
	 */
	private static String hash(StringBuilder description) throws IOException, NoSuchAlgorithmException {
		MessageDigest digest = MessageDigest.getInstance("SHA-256");
		digest
			.update(StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(description.toString().toCharArray())));
		return Base64.getEncoder().encodeToString(digest.digest());
	}

	/**
	 * Describe a value, and return whether that was possible.
	 */
	private boolean add(@Nullable Object value) throws IOException {
		if (value == null) {
			return add("null", "");
		}
		String text = textOf(value);
		if (text != null) {
			return add(
					SCALARS.contains(value.getClass()) ? value.getClass().getSimpleName() : value.getClass().getName(),
					text);
		}
		for (int depth = 0; depth < this.ancestors.size(); depth++) {
			if (this.ancestors.get(depth) == value) {
				return add("ancestor", Integer.toString(depth));
			}
		}
		this.ancestors.add(value);
		boolean added = this.ancestors.size() <= MAX_DEPTH && addParts(value) && add("end", "");
		this.ancestors.remove(this.ancestors.size() - 1);
		return added;
	}

	private static @Nullable String textOf(Object value) {
		Class<?> type = value.getClass();
		if (SCALARS.contains(type) || value instanceof Enum) {
			return (value instanceof Enum<?> constant) ? constant.name() : value.toString();
		}
		if (!Fields.isOfTheJdk(type)) {
			return null;
		}
		if (value instanceof BigDecimal || value instanceof BigInteger) {
			BigInteger digits = (value instanceof BigDecimal decimal) ? decimal.unscaledValue() : (BigInteger) value;
			return (digits.bitLength() <= MAX_NUMBER_BITS) ? value.toString() : null;
		}
		if (value instanceof Date date) {
			// Only the text of a Timestamp has its nanoseconds
			return date.getTime() + (type.getName().equals("java.sql.Timestamp") ? " " + date.toInstant() : "");
		}
		if (value instanceof Instant instant) {
			// Much faster than its text
			return instant.getEpochSecond() + " " + instant.getNano();
		}
		if (value instanceof byte[] bytes && bytes.length < MAX_CHARS) {
			return new String(bytes, StandardCharsets.ISO_8859_1);
		}
		return (value instanceof TemporalAccessor || value instanceof TemporalAmount || value instanceof ZoneId)
				? value.toString() : null;
	}

	private boolean addParts(Object value) throws IOException {
		Class<?> type = value.getClass();
		Fields fields = Fields.of(value);
		if (fields != null) {
			return add(type.getName(), fields.names()) && addAll(fields.readFrom(value), true);
		}
		if (type.isArray()) {
			return add(type.getName(), "") && addAll(
					() -> IntStream.range(0, Array.getLength(value)).mapToObj((i) -> Array.get(value, i)).iterator(),
					true);
		}
		if (value instanceof Optional<?> optional) {
			return add("optional", "") && add(optional.orElse(null));
		}
		JdkCollection collection = JdkCollection.of(value);
		return collection != null && add(type.getName(), JdkCollection.orderOf(value))
				&& addAll(collection.elements(), collection.ordered());
	}

	/**
	 * Describe elements. Those without an order are sorted, because hash codes differ
	 * between JVMs.
	 */
	private boolean addAll(Iterable<?> elements, boolean ordered) throws IOException {
		int first = this.description.length();
		List<String> unordered = new ArrayList<>(0);
		for (Object element : elements) {
			int start = this.description.length();
			if (!add(element)) {
				return false;
			}
			if (!ordered) {
				unordered.add(this.description.substring(start));
			}
		}
		if (!ordered) {
			this.description.setLength(first);
			Collections.sort(unordered);
			unordered.forEach(this.description::append);
		}
		return true;
	}

	private boolean add(String kind, String text) {
		boolean fits = this.description.length() + text.length() <= MAX_CHARS;
		if (fits) {
			this.description.append(kind).append(' ').append(text.length()).append(' ').append(text);
		}
		return fits;
	}

}
