package io.macula.gossip.cache.key;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.core.NativeDetector;
import org.springframework.util.Assert;

/**
 * Describes a cache key without its classes, so that another JVM can find the equal key.
 * Enums, records and data classes are only ever compared with keys that the receiver has.
 *
 * @param kind the kind of key
 * @param text the value of a scalar or the name of a type, with the constant of an enum
 * @param value the parsed scalar
 * @param parts the components of a composite key
 */
public record KeyPattern(String kind, String text, @Nullable Object value, List<KeyPattern> parts) {

	static final String RECORD = "record";

	/**
	 * The kind of a Kotlin data class.
	 */
	static final String DATA_CLASS = "data";

	static final int MAX_DEPTH = 8;

	/** Tells the user which keys work. */
	public static final String ADVICE = NativeDetector.inNativeImage()
			? "In a native image, a record or Kotlin data class in a key needs a hint: name it in @RegisterReflectionForBinding. Otherwise use strings, numbers, UUIDs, dates or enums as keys."
			: "Use strings, numbers, UUIDs, dates or enums as keys, or records or Kotlin data classes of these that do not override equals.";

	private static final int MAX_BYTES = 16 * 1024;

	private static final Map<Class<?>, Function<String, Object>> SCALARS = Map.ofEntries(
			Map.entry(String.class, (text) -> text), Map.entry(Boolean.class, Boolean::valueOf),
			Map.entry(Character.class, (text) -> text.charAt(0)), Map.entry(Byte.class, Byte::valueOf),
			Map.entry(Short.class, Short::valueOf), Map.entry(Integer.class, Integer::valueOf),
			Map.entry(Long.class, Long::valueOf), Map.entry(Float.class, Float::valueOf),
			Map.entry(Double.class, Double::valueOf), Map.entry(BigInteger.class, BigInteger::new),
			Map.entry(BigDecimal.class, BigDecimal::new), Map.entry(UUID.class, UUID::fromString),
			Map.entry(Instant.class, Instant::parse), Map.entry(LocalDate.class, LocalDate::parse),
			Map.entry(LocalDateTime.class, LocalDateTime::parse), Map.entry(LocalTime.class, LocalTime::parse),
			Map.entry(OffsetDateTime.class, OffsetDateTime::parse), Map.entry(OffsetTime.class, OffsetTime::parse),
			Map.entry(ZonedDateTime.class, ZonedDateTime::parse),
			Map.entry(Year.class, (text) -> Year.of(Integer.parseInt(text))),
			Map.entry(YearMonth.class, YearMonth::parse), Map.entry(MonthDay.class, MonthDay::parse),
			Map.entry(Duration.class, Duration::parse), Map.entry(Period.class, Period::parse),
			Map.entry(Date.class, (text) -> new Date(Long.parseLong(text))));

	/**
	 * The kinds that cannot be rebuilt, and are found by a search of the cache's keys.
	 */
	private static final Set<String> SEARCHED = Set.of("enum", RECORD, DATA_CLASS, "date", "paging");

	private static final Map<String, Function<String, Object>> PARSERS = SCALARS.entrySet()
		.stream()
		.collect(Collectors.toMap((scalar) -> scalar.getKey().getSimpleName(), Map.Entry::getValue));

	/**
	 * Encode a key.
	 * @throws IllegalArgumentException if it cannot be identified in another JVM
	 */
	public static byte[] encode(Object key) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try {
			write(key, new DataOutputStream(bytes), 0);
		}
		catch (IOException ex) {
			throw new IllegalArgumentException("a key is too long", ex);
		}
		Assert.isTrue(bytes.size() <= MAX_BYTES, "a key is too long");
		return bytes.toByteArray();
	}

	/**
	 * Decode a key.
	 * @throws IllegalArgumentException if the bytes are not one
	 */
	public static KeyPattern decode(byte[] bytes) {
		Assert.isTrue(bytes.length <= MAX_BYTES, "a key is too long");
		try {
			return read(new DataInputStream(new ByteArrayInputStream(bytes)), 0);
		}
		catch (IOException | RuntimeException ex) {
			throw new IllegalArgumentException("a key is malformed", ex);
		}
	}

	private static void write(@Nullable Object key, DataOutputStream out, int depth) throws IOException {
		Assert.isTrue(depth <= MAX_DEPTH, "a key is nested too deeply");
		String kind = kindOf(key);
		if (kind == null && key != null && UnreadableKeyException.mayExplain(key.getClass())) {
			throw new UnreadableKeyException(key.getClass());
		}
		Assert.isTrue(kind != null,
				() -> "other instances cannot identify a key of " + Objects.requireNonNull(key).getClass());
		List<?> parts = KeyComponents.of(key);
		Assert.isTrue(parts.size() <= Byte.MAX_VALUE, "a key has too many components");
		out.writeUTF(kind);
		out.writeUTF(textOf(key));
		out.writeByte(parts.size());
		for (Object part : parts) {
			write(part, out, depth + 1);
		}
	}

	/**
	 * Return the kind of a key, or {@code null} if another JVM cannot identify it.
	 */
	static @Nullable String kindOf(@Nullable Object key) {
		if (key == null) {
			return "null";
		}
		if (isScalar(key) || key.getClass() == SimpleKey.class) {
			return key.getClass().getSimpleName();
		}
		if (key instanceof List) {
			return "List";
		}
		if (key instanceof Date) {
			// A subclass, such as the Timestamp that JPA returns
			return "date";
		}
		if (KeyComponents.isPaging(key)) {
			return "paging";
		}
		if (key instanceof Enum) {
			return "enum";
		}
		if (KeyComponents.isPlainRecord(key)) {
			return RECORD;
		}
		return DataClass.isPlain(key) ? DATA_CLASS : null;
	}

	static boolean isScalar(@Nullable Object key) {
		return key != null && SCALARS.containsKey(key.getClass());
	}

	static String textOf(@Nullable Object key) {
		if (key instanceof Enum<?> constant) {
			return constant.getDeclaringClass().getSimpleName() + "." + constant.name();
		}
		if (key instanceof Date date) {
			return Long.toString(date.getTime());
		}
		if (key != null && KeyComponents.isNamed(key)) {
			return key.getClass().getSimpleName();
		}
		return (key != null && isScalar(key)) ? key.toString() : "";
	}

	private static KeyPattern read(DataInputStream in, int depth) throws IOException {
		Assert.isTrue(depth <= MAX_DEPTH, "a key is nested too deeply");
		String kind = in.readUTF();
		String text = in.readUTF();
		List<KeyPattern> parts = new ArrayList<>();
		for (int count = in.readByte(); count > 0; count--) {
			parts.add(read(in, depth + 1));
		}
		Function<String, Object> parser = PARSERS.get(kind);
		Assert.isTrue(parser != null || SEARCHED.contains(kind) || Set.of("null", "SimpleKey", "List").contains(kind),
				"a key is of an unknown kind");
		return new KeyPattern(kind, text, (parser != null) ? parser.apply(text) : null, parts);
	}

	/**
	 * Return whether {@link #toKey()} can rebuild the original key. If not, the receiver
	 * must compare this pattern with each key in its cache.
	 */
	public boolean isComplete() {
		return !SEARCHED.contains(this.kind) && this.parts.stream().allMatch(KeyPattern::isComplete);
	}

	public @Nullable Object toKey() {
		List<@Nullable Object> components = new ArrayList<>();
		this.parts.forEach((part) -> components.add(part.toKey()));
		return switch (this.kind) {
			case "SimpleKey" -> new SimpleKey(components.toArray());
			case "List" -> components;
			default -> this.value;
		};
	}

}
