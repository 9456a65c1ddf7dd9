package io.macula.gossip.beam;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.message.MessageCodec;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Converts between Java values and the terms that Elixir code expects. Only the names of
 * record components become atoms, because the BEAM never collects an atom. Immutable.
 */
final class ElixirValues {

	static final AtomTerm NIL = AtomTerm.of("nil");

	static final AtomTerm STRUCT = AtomTerm.of("__struct__");

	/**
	 * Ecto's bookkeeping, which is in every schema.
	 */
	private static final AtomTerm META = AtomTerm.of("__meta__");

	private static final int MAX_DEPTH = 200;

	private static final Pattern WORD_START = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

	private final @Nullable GossipMessageConverter converter;

	private final MessageCodec codec;

	ElixirValues(@Nullable GossipMessageConverter converter) {
		this.converter = converter;
		this.codec = new MessageCodec(converter);
	}

	/**
	 * Convert a value to a term.
	 * @param absent the atom for {@code null}
	 * @throws IllegalArgumentException if the value has no term
	 */
	Term write(@Nullable Object value, AtomTerm absent) {
		return write(value, absent, 0);
	}

	private Term write(@Nullable Object value, AtomTerm absent, int depth) {
		Assert.isTrue(depth < MAX_DEPTH, () -> "Values are nested deeper than " + MAX_DEPTH);
		if (value == null) {
			return absent;
		}
		if (value instanceof Term term) {
			return term;
		}
		if (value instanceof Optional<?> optional) {
			return write(optional.orElse(null), absent, depth + 1);
		}
		if (value instanceof Collection<?> values) {
			return ListTerm.of(values.stream().map((element) -> write(element, absent, depth + 1)).toList());
		}
		if (value instanceof BigDecimal number) {
			return struct("Decimal", Map.<String, Object>of("sign", (number.signum() < 0) ? -1 : 1, "coef",
					number.unscaledValue().abs(), "exp", -number.scale()));
		}
		Map<Term, Term> entries = new LinkedHashMap<>();
		if (value instanceof Map<?, ?> map) {
			map.forEach(
					(key, element) -> entries.put(write(key, absent, depth + 1), write(element, absent, depth + 1)));
			Assert.isTrue(entries.size() == map.size(), "Two map keys convert to the same term");
		}
		else if (value instanceof Record) {
			for (RecordComponent component : value.getClass().getRecordComponents()) {
				Method accessor = component.getAccessor();
				ReflectionUtils.makeAccessible(accessor);
				entries.put(
						AtomTerm.of(WORD_START.matcher(component.getName()).replaceAll("_").toLowerCase(Locale.ROOT)),
						write(ReflectionUtils.invokeMethod(accessor, value), absent, depth + 1));
			}
		}
		else {
			return this.codec.write(value, false);
		}
		return MapTerm.of(entries);
	}

	static Term struct(String module, Map<String, ?> fields) {
		Map<Term, Term> entries = new LinkedHashMap<>(Map.<Term, Term>of(STRUCT, AtomTerm.of("Elixir." + module)));
		fields.forEach((name, value) -> entries.put(AtomTerm.of(name), Term.of(value)));
		return MapTerm.of(entries);
	}

	/**
	 * Convert a term to a declared type.
	 * @throws RuntimeException if it does not fit
	 */
	@Nullable Object read(Term term, Type type) {
		if (this.converter == null || !needsJson(ResolvableType.forType(type))) {
			return this.codec.read(term, type);
		}
		Object value = toJava(term);
		return (value != null) ? this.converter.convert(value, type) : null;
	}

	private static boolean needsJson(ResolvableType type) {
		Class<?> raw = type.toClass();
		if (raw.isArray()) {
			return needsJson(type.getComponentType());
		}
		if (Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw)) {
			return Stream.of(type.getGenerics()).anyMatch(ElixirValues::needsJson);
		}
		return raw != Object.class && raw != String.class && !ClassUtils.isPrimitiveOrWrapper(raw)
				&& !Term.class.isAssignableFrom(raw);
	}

	private @Nullable Object toJava(Term term) {
		if (term instanceof MapTerm map) {
			return toJava(map);
		}
		if (term instanceof TupleTerm || (term instanceof ListTerm list && list.isProper())) {
			List<@Nullable Object> values = new ArrayList<>();
			((term instanceof TupleTerm tuple) ? tuple.elements() : ((ListTerm) term).elements())
				.forEach((element) -> values.add(toJava(element)));
			return values;
		}
		Object value = term.toJava();
		if (value instanceof Term || value instanceof byte[]
				|| (value instanceof BigInteger number && number.bitLength() > 3300)) {
			throw new UnreadableMessageException(
					"It has a pid, raw bytes or another value without a JSON form; declare a Term");
		}
		return value;
	}

	private Object toJava(MapTerm map) {
		String struct = (map.get(STRUCT) instanceof AtomTerm module) ? module.name() : "";
		return switch (struct) {
			case "Elixir.Decimal" -> new BigDecimal(String.valueOf(toJava(field(map, "coef"))))
				.multiply(BigDecimal.valueOf(integer(field(map, "sign"))))
				.scaleByPowerOfTen(integer(field(map, "exp")));
			case "Elixir.Date" -> date(map).toString();
			case "Elixir.NaiveDateTime" -> DateTimeFormatter.ISO_DATE_TIME.format(dateTime(map));
			case "Elixir.DateTime" -> DateTimeFormatter.ISO_DATE_TIME.format(dateTime(map).atOffset(
					ZoneOffset.ofTotalSeconds(integer(field(map, "utc_offset")) + integer(field(map, "std_offset")))));
			default -> fields(map);
		};
	}

	private Map<String, @Nullable Object> fields(MapTerm map) {
		Map<String, @Nullable Object> fields = new LinkedHashMap<>();
		for (Map.Entry<Term, Term> entry : map.entries()) {
			if (!entry.getKey().equals(STRUCT) && !entry.getKey().equals(META)) {
				String name = String.valueOf(toJava(entry.getKey()));
				Assert.isTrue(!fields.containsKey(name), "It has the same key as an atom and as a string");
				fields.put(name, toJava(entry.getValue()));
			}
		}
		return fields;
	}

	private static LocalDate date(MapTerm map) {
		return LocalDate.of(integer(field(map, "year")), integer(field(map, "month")), integer(field(map, "day")));
	}

	private static LocalDateTime dateTime(MapTerm map) {
		int micros = (field(map, "microsecond") instanceof TupleTerm fraction) ? integer(fraction.get(0)) : 0;
		return date(map).atTime(integer(field(map, "hour")), integer(field(map, "minute")),
				integer(field(map, "second")), Math.multiplyExact(micros, 1000));
	}

	static Term field(MapTerm struct, String name) {
		return Objects.requireNonNullElse(struct.get(AtomTerm.of(name)), NIL);
	}

	private static int integer(Term term) {
		if (term instanceof IntegerTerm number && number.isLong()) {
			return Math.toIntExact(number.longValue());
		}
		throw new UnreadableMessageException("A date or decimal has a field that is not an integer");
	}

}
