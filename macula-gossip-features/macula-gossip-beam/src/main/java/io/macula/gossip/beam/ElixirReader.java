package io.macula.gossip.beam;

import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.Keys;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.message.Conversion;
import io.macula.gossip.message.ErlangForms;
import io.macula.gossip.message.TreeConverter;
import io.macula.gossip.support.conversion.DeferredConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Converts the terms that Elixir code sends to declared types. Immutable.
 */
final class ElixirReader {

	/**
	 * Ecto's bookkeeping, which is in every schema.
	 */
	private static final AtomTerm META = AtomTerm.of("__meta__");

	private static final String NOT_LOADED = "Ecto.Association.NotLoaded";

	private final @Nullable GossipMessageConverter converter;

	private final Conversion conversion;

	ElixirReader(@Nullable GossipMessageConverter converter) {
		this.converter = converter;
		this.conversion = new Conversion(converter);
	}

	/**
	 * Convert a term to a declared type.
	 * @throws RuntimeException if it does not fit
	 */
	@Nullable Object read(Term term, Type type) {
		ResolvableType resolved = Conversion.orObject(ResolvableType.forType(type));
		GossipMessageConverter converter = needsMapper(resolved) ? DeferredConverter.resolve(this.converter) : null;
		if (converter == null) {
			return plain(term, resolved);
		}
		Object tree = tree(term);
		if (tree == null) {
			return null;
		}
		return (converter instanceof TreeConverter trees) ? trees.fromTree(tree, type) : converter.convert(tree, type);
	}

	private static boolean needsMapper(ResolvableType type) {
		Class<?> raw = type.toClass();
		if (raw.isArray()) {
			return needsMapper(type.getComponentType());
		}
		if (Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw)) {
			return Stream.of(type.getGenerics()).anyMatch(ElixirReader::needsMapper);
		}
		return raw != Object.class && raw != String.class && !ClassUtils.isPrimitiveOrWrapper(raw)
				&& !Term.class.isAssignableFrom(raw);
	}

	/**
	 * Read a type that is made of collections, maps, strings, primitives and
	 * {@code Object}.
	 */
	private @Nullable Object plain(Term term, ResolvableType type) {
		Class<?> raw = type.toClass();
		if (Term.class.isAssignableFrom(raw)) {
			return this.conversion.term(term, false, type);
		}
		if (Structs.moduleOf(term).equals(NOT_LOADED)) {
			return this.conversion.scalar(null, type);
		}
		Object value = (term instanceof MapTerm map && !Map.class.isAssignableFrom(raw)) ? Structs.valueOf(map) : null;
		if (value != null) {
			return (raw == String.class) ? text(value) : this.conversion.scalar(value, type);
		}
		List<Term> elements = elements(term);
		if (elements != null) {
			return plain(term, elements, type);
		}
		if (term instanceof MapTerm map
				&& (Map.class.isAssignableFrom(raw) || (raw == Object.class && Keys.arePlain(map)))) {
			return map(map.entries(), type);
		}
		return this.conversion.term(term, false, type);
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	private @Nullable Object plain(Term term, List<Term> elements, ResolvableType type) {
		Class<?> raw = type.toClass();
		if (raw == Object.class || raw.isArray() || Collection.class.isAssignableFrom(raw)) {
			if (raw == byte[].class && ChannelPayload.unwrap(term) instanceof BinaryTerm binary) {
				return binary.bytes();
			}
			List<@Nullable Object> values = new ArrayList<>(elements.size());
			ResolvableType elementType = Conversion.elementType(type);
			elements.forEach((element) -> values.add(plain(element, elementType)));
			return this.conversion.collection(values, term instanceof MapTerm, type);
		}
		String text = (raw == String.class && term instanceof ListTerm) ? ErlangForms.charlist(term.toJava()) : null;
		if (text != null) {
			return text;
		}
		if (Map.class.isAssignableFrom(raw) && elements.stream().allMatch(ElixirReader::isKeyword)) {
			Map<String, Map.Entry<Term, Term>> first = new LinkedHashMap<>();
			elements.stream()
				.map(TupleTerm.class::cast)
				.forEach((pair) -> first.putIfAbsent(pair.get(0).toString(), Map.entry(pair.get(0), pair.get(1))));
			return map(first.values(), type);
		}
		return this.conversion.term(term, false, type);
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	private @Nullable Object map(Collection<Map.Entry<Term, Term>> pairs, ResolvableType type) {
		ResolvableType keyType = Conversion.orObject(type.asMap().getGeneric(0));
		ResolvableType valueType = Conversion.orObject(type.asMap().getGeneric(1));
		List<Map.Entry<@Nullable Object, @Nullable Object>> entries = new ArrayList<>(pairs.size());
		for (Map.Entry<Term, Term> pair : pairs) {
			if (!pair.getKey().equals(META)) {
				entries.add(Conversion.entry(plain(pair.getKey(), keyType), plain(pair.getValue(), valueType)));
			}
		}
		return this.conversion.map(entries, type);
	}

	/**
	 * Convert a term for the mapper. What has no JSON form stays a term, and fails only
	 * if a declared field has it.
	 */
	private @Nullable Object tree(Term term) {
		List<Term> elements = elements(term);
		if (elements != null) {
			List<@Nullable Object> values = new ArrayList<>(elements.size());
			elements.forEach((element) -> values.add(tree(element)));
			// The mapper would put the members of a set into a hash table
			return (term instanceof MapTerm && !Keys.areFew(values) && Keys.collide(values)) ? opaque(term) : values;
		}
		if (term instanceof MapTerm map) {
			Object value = Structs.valueOf(map);
			if (value != null) {
				return (value instanceof Number) ? value : text(value);
			}
			return Structs.moduleOf(map).equals(NOT_LOADED) ? null : fields(map);
		}
		Object value = term.toJava();
		if (value instanceof Long number && number == number.intValue()) {
			return number.intValue();
		}
		if (value instanceof BigInteger number && number.bitLength() > Structs.MAX_BITS) {
			return opaque(term);
		}
		return (value instanceof Term || value instanceof byte[]) ? opaque(value) : value;
	}

	private Object fields(MapTerm map) {
		Map<String, @Nullable Object> fields = new LinkedHashMap<>();
		for (Map.Entry<Term, Term> entry : map.entries()) {
			if (!entry.getKey().equals(Structs.STRUCT) && !entry.getKey().equals(META)) {
				String name = String.valueOf(tree(entry.getKey()));
				// The same key as an atom and as a string is ambiguous
				fields.put(name, fields.containsKey(name) ? opaque(entry.getValue()) : tree(entry.getValue()));
			}
		}
		return fields;
	}

	private Object opaque(Object value) {
		if (DeferredConverter.resolve(this.converter) instanceof TreeConverter) {
			return value;
		}
		throw new UnreadableMessageException(
				"It has a pid, raw bytes or another value without a JSON form; declare a Term");
	}

	private static String text(Object value) {
		if (value instanceof LocalTime time) {
			return DateTimeFormatter.ISO_TIME.format(time);
		}
		return (value instanceof LocalDateTime || value instanceof OffsetDateTime)
				? DateTimeFormatter.ISO_DATE_TIME.format((TemporalAccessor) value) : value.toString();
	}

	/**
	 * Return the elements of a list, tuple or set, or {@code null} for another term.
	 */
	private static @Nullable List<Term> elements(Term term) {
		if (term instanceof MapTerm set && Structs.moduleOf(set).equals("MapSet")
				&& Structs.field(set, "map") instanceof MapTerm members) {
			return members.entries().stream().map(Map.Entry::getKey).toList();
		}
		if (term instanceof TupleTerm tuple) {
			return tuple.elements();
		}
		return (term instanceof ListTerm list && list.isProper()) ? list.elements() : null;
	}

	private static boolean isKeyword(Term term) {
		return term instanceof TupleTerm pair && pair.size() == 2 && pair.get(0).toJava() instanceof String;
	}

}
