package io.macula.gossip.cache;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.Assert;

/**
 * Describes a cache key without its classes, so that another JVM can find the equal key.
 * Enums and records are known by their simple names, and are only ever compared with keys
 * that the receiver has.
 *
 * @param kind the kind of key
 * @param text the value of a scalar or the name of a type, with the constant of an enum
 * @param value the parsed scalar
 * @param parts the components of a composite key
 */
record KeyPattern(String kind, String text, @Nullable Object value, List<KeyPattern> parts) {

	private static final int MAX_DEPTH = 8;

	private static final int MAX_BYTES = 16 * 1024;

	private static final Map<Class<?>, Function<String, Object>> SCALARS = Map.ofEntries(
			Map.entry(String.class, (text) -> text), Map.entry(Boolean.class, Boolean::valueOf),
			Map.entry(Character.class, (text) -> text.charAt(0)), Map.entry(Byte.class, Byte::valueOf),
			Map.entry(Short.class, Short::valueOf), Map.entry(Integer.class, Integer::valueOf),
			Map.entry(Long.class, Long::valueOf), Map.entry(Float.class, Float::valueOf),
			Map.entry(Double.class, Double::valueOf), Map.entry(BigInteger.class, BigInteger::new),
			Map.entry(BigDecimal.class, BigDecimal::new), Map.entry(UUID.class, UUID::fromString),
			Map.entry(Instant.class, Instant::parse), Map.entry(LocalDate.class, LocalDate::parse),
			Map.entry(LocalDateTime.class, LocalDateTime::parse));

	private static final Map<String, Function<String, Object>> PARSERS = SCALARS.entrySet()
		.stream()
		.collect(Collectors.toMap((scalar) -> scalar.getKey().getSimpleName(), Map.Entry::getValue));

	/**
	 * Encode a key.
	 * @throws IllegalArgumentException if it cannot be identified in another JVM
	 */
	static byte[] encode(Object key) {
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
	static KeyPattern decode(byte[] bytes) {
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
		List<?> parts = KeyComponents.of(key);
		Assert.isTrue(parts.size() <= Byte.MAX_VALUE, "a key has too many components");
		out.writeUTF(kind);
		out.writeUTF(textOf(key));
		out.writeByte(parts.size());
		for (Object part : parts) {
			write(part, out, depth + 1);
		}
	}

	private static String kindOf(@Nullable Object key) {
		if (key == null) {
			return "null";
		}
		if (SCALARS.containsKey(key.getClass()) || key.getClass() == SimpleKey.class) {
			return key.getClass().getSimpleName();
		}
		if (key instanceof List) {
			return "List";
		}
		Assert.isTrue(key instanceof Enum || KeyComponents.isPlainRecord(key),
				() -> "other instances cannot identify a key of " + key.getClass());
		return (key instanceof Enum) ? "enum" : "record";
	}

	private static String textOf(@Nullable Object key) {
		if (key instanceof Enum<?> constant) {
			return constant.getDeclaringClass().getSimpleName() + "." + constant.name();
		}
		if (key instanceof Record) {
			return key.getClass().getSimpleName();
		}
		return (key != null && SCALARS.containsKey(key.getClass())) ? key.toString() : "";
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
		Assert.isTrue(parser != null || Set.of("null", "SimpleKey", "List", "enum", "record").contains(kind),
				"a key is of an unknown kind");
		return new KeyPattern(kind, text, (parser != null) ? parser.apply(text) : null, parts);
	}

	/**
	 * Return whether {@link #toKey()} can rebuild the key, which spares a search.
	 */
	boolean isComplete() {
		return !this.kind.equals("enum") && !this.kind.equals("record")
				&& this.parts.stream().allMatch(KeyPattern::isComplete);
	}

	@Nullable Object toKey() {
		List<@Nullable Object> components = new ArrayList<>();
		this.parts.forEach((part) -> components.add(part.toKey()));
		return switch (this.kind) {
			case "SimpleKey" -> new SimpleKey(components.toArray());
			case "List" -> components;
			default -> this.value;
		};
	}

	boolean matches(@Nullable Object key) {
		return switch (this.kind) {
			case "enum" -> key instanceof Enum && this.text.equals(textOf(key));
			case "record" -> key instanceof Record && this.text.equals(textOf(key)) && partsMatch(key);
			case "SimpleKey" -> key instanceof SimpleKey && partsMatch(key);
			case "List" -> key instanceof List && partsMatch(key);
			default -> Objects.equals(this.value, key);
		};
	}

	/**
	 * A record with another number of components is another version of it, and may be the
	 * same key.
	 */
	private boolean partsMatch(@Nullable Object key) {
		List<?> components = KeyComponents.of(key);
		if (components.size() != this.parts.size()) {
			return key instanceof Record;
		}
		for (int i = 0; i < components.size(); i++) {
			if (!this.parts.get(i).matches(components.get(i))) {
				return false;
			}
		}
		return true;
	}

}
