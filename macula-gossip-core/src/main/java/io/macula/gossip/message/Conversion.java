package io.macula.gossip.message;

import java.lang.reflect.Array;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.Keys;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.support.conversion.DeferredConverter;
import io.macula.gossip.support.conversion.JsonLimits;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.NumberUtils;

/**
 * Converts a received value to the type that its receiver declares. A value that already
 * has that type is returned unchanged. Conversions are lossless, except that a
 * {@code double} may lose precision. Text is never converted to bytes, nor bytes to text.
 */
public final class Conversion {

	private static final ResolvableType OBJECT = ResolvableType.forClass(Object.class);

	private static final Set<Class<?>> INTEGER_TYPES = Set.of(Byte.class, Short.class, Integer.class, Long.class,
			BigInteger.class);

	private static final double MAX_EXACT_INTEGER = 1L << 53;

	private final @Nullable GossipMessageConverter converter;

	public Conversion(@Nullable GossipMessageConverter converter) {
		this.converter = converter;
	}

	/**
	 * Return a self-contained type. A type variable, such as the element type of a list,
	 * is resolved, and an unresolvable type becomes {@code Object}.
	 */
	public static ResolvableType orObject(ResolvableType type) {
		Class<?> raw = type.resolve();
		if (raw == null) {
			return OBJECT;
		}
		if (!(type.getType() instanceof TypeVariable)) {
			return type;
		}
		return (type.hasGenerics()) ? ResolvableType.forClassWithGenerics(raw, type.getGenerics())
				: ResolvableType.forClass(raw);
	}

	public static ResolvableType elementType(ResolvableType type) {
		return orObject(type.isArray() ? type.getComponentType() : type.asCollection().getGeneric());
	}

	/**
	 * Convert a scalar value to the given type.
	 */
	public @Nullable Object scalar(@Nullable Object value, ResolvableType type) {
		Class<?> raw = raw(type);
		if (value == null) {
			if (type.toClass().isPrimitive() && type.toClass() != void.class) {
				throw new UnreadableMessageException("Cannot convert null to " + type);
			}
			return null;
		}
		if (raw.isInstance(value)) {
			return value;
		}
		if (value instanceof Number number && Number.class.isAssignableFrom(raw)) {
			Number converted = number(number, raw);
			if (converted != null) {
				return converted;
			}
		}
		// Other types go through JSON, such as a string that the receiver reads as a date
		boolean plain = raw == String.class || raw == Boolean.class || raw == Character.class || raw.isArray()
				|| Number.class.isAssignableFrom(raw);
		if (plain || value instanceof byte[]) {
			throw mismatch(value, type);
		}
		return viaJson(value, type);
	}

	private static @Nullable Number number(Number value, Class<?> raw) {
		if (JsonLimits.isLargeNumber(value)) {
			return null;
		}
		if (raw == BigDecimal.class) {
			boolean finite = INTEGER_TYPES.contains(value.getClass()) || Double.isFinite(value.doubleValue());
			return (finite) ? new BigDecimal(value.toString()) : null;
		}
		if (INTEGER_TYPES.contains(value.getClass())) {
			if (INTEGER_TYPES.contains(raw)) {
				try {
					return NumberUtils.convertNumberToTargetClass(value, raw.asSubclass(Number.class));
				}
				catch (IllegalArgumentException ex) {
					return null;
				}
			}
			boolean exact = raw == Double.class && Math.abs(value.doubleValue()) <= MAX_EXACT_INTEGER;
			return (exact) ? (Number) value.doubleValue() : null;
		}
		if (value instanceof Float && raw == Double.class) {
			return value.doubleValue();
		}
		boolean fits = value instanceof Double && raw == Float.class
				&& Double.isInfinite(value.doubleValue()) == Float.isInfinite(value.floatValue());
		return (fits) ? (Number) value.floatValue() : null;
	}

	/**
	 * Convert a term to the given type.
	 * @param asTerm whether it was sent as a term, in which case it stays one if the
	 * target type is {@code Object}
	 */
	public @Nullable Object term(Term term, boolean asTerm, ResolvableType type) {
		Class<?> raw = raw(type);
		if ((asTerm || raw != Object.class) && raw.isInstance(term)) {
			return term;
		}
		if (term instanceof BinaryTerm binary && raw == byte[].class) {
			return binary.bytes();
		}
		boolean collection = raw.isArray() || Collection.class.isAssignableFrom(raw);
		List<Term> elements = (collection) ? elements(term) : null;
		if (elements != null) {
			ResolvableType elementType = elementType(type);
			List<@Nullable Object> values = new ArrayList<>(elements.size());
			elements.forEach((element) -> values.add(term(element, asTerm, elementType)));
			return collection(values, false, type);
		}
		if (term instanceof MapTerm map && Map.class.isAssignableFrom(raw)) {
			ResolvableType keyType = orObject(type.asMap().getGeneric(0));
			ResolvableType valueType = orObject(type.asMap().getGeneric(1));
			List<Map.Entry<@Nullable Object, @Nullable Object>> entries = new ArrayList<>(map.size());
			map.entries()
				.forEach((entry) -> entries
					.add(entry(term(entry.getKey(), asTerm, keyType), term(entry.getValue(), asTerm, valueType))));
			return map(entries, type);
		}
		Object value = term.toJava();
		if (value instanceof Collection || value instanceof Map) {
			return raw.isInstance(value) ? value : viaJson(value, type);
		}
		return scalar(value, type);
	}

	private static @Nullable List<Term> elements(Term term) {
		if (term instanceof TupleTerm tuple) {
			return tuple.elements();
		}
		return (term instanceof ListTerm list && list.isProper()) ? list.elements() : null;
	}

	/**
	 * Convert a collection to the given type.
	 * @param values the values, already converted to the element type
	 * @param set whether it was sent as a set
	 */
	public @Nullable Object collection(List<@Nullable Object> values, boolean set, ResolvableType type) {
		Class<?> raw = raw(type);
		if (raw.isArray()) {
			return array(values, type);
		}
		if (set && raw.isAssignableFrom(Set.class)) {
			return Collections.unmodifiableSet(set(values));
		}
		if (!set && raw.isAssignableFrom(List.class)) {
			return Collections.unmodifiableList(values);
		}
		if (raw.isAssignableFrom(LinkedHashSet.class)) {
			return set(values);
		}
		if (raw.isAssignableFrom(ArrayList.class)) {
			return new ArrayList<>(values);
		}
		return viaJson(values, type);
	}

	private static Object array(List<@Nullable Object> values, ResolvableType type) {
		Object array = Array.newInstance(type.getComponentType().toClass(), values.size());
		for (int index = 0; index < values.size(); index++) {
			Array.set(array, index, values.get(index));
		}
		return array;
	}

	private static Set<@Nullable Object> set(List<@Nullable Object> values) {
		checkKeyLimit(values);
		Set<@Nullable Object> set = new LinkedHashSet<>(values);
		if (set.size() != values.size()) {
			throw new UnreadableMessageException("The message has a duplicate value in a set");
		}
		return set;
	}

	/**
	 * Convert a map to the given type.
	 * @param entries the entries, already converted to the key and value types
	 */
	public @Nullable Object map(List<Map.Entry<@Nullable Object, @Nullable Object>> entries, ResolvableType type) {
		List<@Nullable Object> keys = new ArrayList<>(entries.size());
		entries.forEach((entry) -> keys.add(entry.getKey()));
		checkKeyLimit(keys);
		Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
		entries.forEach((entry) -> map.put(entry.getKey(), entry.getValue()));
		if (map.size() != entries.size()) {
			throw new UnreadableMessageException("The message has a duplicate key in a map");
		}
		Class<?> raw = raw(type);
		if (raw.isAssignableFrom(Map.class)) {
			return Collections.unmodifiableMap(map);
		}
		return raw.isAssignableFrom(LinkedHashMap.class) ? map : viaJson(map, type);
	}

	private static void checkKeyLimit(List<@Nullable Object> keys) {
		if (!Keys.areFew(keys)) {
			throw new UnreadableMessageException(
					"The message has a map or set with %d keys that are not of one comparable class; the limit is %d"
						.formatted(keys.size(), Keys.MOST_UNSORTED));
		}
	}

	/**
	 * Deserialize JSON to the given type.
	 */
	@Nullable Object json(byte[] json, ResolvableType type) {
		GossipMessageConverter converter = DeferredConverter.resolve(this.converter);
		if (converter == null) {
			throw new UnreadableMessageException(
					"The message is JSON, but no converter is available; add spring-boot-starter-jackson or define a GossipMessageConverter bean");
		}
		if (json.length > JsonLimits.MAX_READ_BYTES) {
			throw new UnreadableMessageException(
					"The JSON message exceeds a tenth of the heap, %d bytes. Send less, or raise -Xmx"
						.formatted(JsonLimits.MAX_READ_BYTES));
		}
		try {
			return converter.readLeniently(json, type.getType());
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw new UnreadableMessageException("Cannot convert the JSON message to %s: %s".formatted(type, ex), ex);
		}
	}

	private @Nullable Object viaJson(Object value, ResolvableType type) {
		GossipMessageConverter converter = DeferredConverter.resolve(this.converter);
		if (converter == null || !isJsonSafe(value)) {
			throw mismatch(value, type);
		}
		if (JsonLimits.isTooLargeToConvert(value)) {
			throw new UnreadableMessageException(
					"%s: as JSON it exceeds a sixteenth of the heap, %d bytes. Send less, or raise -Xmx"
						.formatted(mismatch(value, type).getMessage(), JsonLimits.MAX_CONVERTED_BYTES));
		}
		try {
			return converter.convert(value, type.getType());
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw new UnreadableMessageException("%s: %s".formatted(mismatch(value, type).getMessage(), ex), ex);
		}
	}

	/**
	 * Return whether a value can safely be converted through JSON. Bytes would become
	 * text, a pid would become an empty object, and a huge number would take too long to
	 * format.
	 */
	private static boolean isJsonSafe(@Nullable Object value) {
		if (value instanceof Map<?, ?> map) {
			return isJsonSafe(map.keySet()) && isJsonSafe(map.values());
		}
		if (value instanceof Collection<?> values) {
			return values.stream().allMatch(Conversion::isJsonSafe);
		}
		return !(value instanceof byte[] || value instanceof Term) && !JsonLimits.isLargeNumber(value);
	}

	public static Map.Entry<@Nullable Object, @Nullable Object> entry(@Nullable Object key, @Nullable Object value) {
		return new AbstractMap.SimpleImmutableEntry<>(key, value);
	}

	private static Class<?> raw(ResolvableType type) {
		return ClassUtils.resolvePrimitiveIfNecessary(type.toClass());
	}

	private static UnreadableMessageException mismatch(Object value, ResolvableType type) {
		return new UnreadableMessageException(
				"Cannot convert a %s to %s".formatted(ClassUtils.getDescriptiveType(value), type));
	}

}
