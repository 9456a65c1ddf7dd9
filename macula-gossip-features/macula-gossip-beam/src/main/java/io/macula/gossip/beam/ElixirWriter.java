package io.macula.gossip.beam;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.Keys;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.message.ErlangForms;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.TreeConverter;
import io.macula.gossip.support.conversion.DeferredConverter;
import io.macula.gossip.support.conversion.MissingHints;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Converts Java values to the terms that Elixir code expects. Only declared names become
 * atoms, because the BEAM never collects an atom. Immutable.
 */
final class ElixirWriter {

	private static final int MAX_DEPTH = 200;

	private static final int MAX_PLAIN_SCALE = 100;

	private final @Nullable GossipMessageConverter converter;

	private final MessageCodec codec;

	ElixirWriter(@Nullable GossipMessageConverter converter) {
		this.converter = converter;
		this.codec = new MessageCodec(converter);
	}

	/**
	 * Convert a value to a term.
	 * @throws IllegalArgumentException if the value has no term
	 */
	Term write(@Nullable Object value, Use use) {
		return write(value, use, 0);
	}

	private Term write(@Nullable Object value, Use use, int depth) {
		Assert.isTrue(depth < MAX_DEPTH, () -> "Values are nested deeper than " + MAX_DEPTH);
		Assert.isTrue(!(value instanceof ElixirStruct), "An ElixirStruct can only be a whole argument of a function");
		if (value == null) {
			return (use == Use.ERLANG_CALL) ? AtomTerm.UNDEFINED : Structs.NIL;
		}
		if (value instanceof Term term) {
			return term;
		}
		if (value instanceof BigDecimal number) {
			return (use == Use.CHANNEL) ? text(number) : Structs.of(number);
		}
		if (value instanceof Optional<?> optional) {
			return write(optional.orElse(null), use, depth + 1);
		}
		if (value instanceof Collection<?> values) {
			return ListTerm.of(values.stream().map((element) -> write(element, use, depth + 1)).toList());
		}
		if (value instanceof Map<?, ?> map) {
			return map(map, use, depth);
		}
		if (value instanceof Map.Entry<?, ?> option && (use == Use.ELIXIR_CALL || use == Use.ERLANG_CALL)) {
			return TupleTerm.of(write(atomIfText(option.getKey()), use, depth + 1),
					write(option.getValue(), use, depth + 1));
		}
		return object(value, use, depth);
	}

	private Term map(Map<?, ?> map, Use use, int depth) {
		return Keys.toTerm(map, (value) -> write(value, use, depth + 1));
	}

	private Term object(Object value, Use use, int depth) {
		MissingHints.check(value);
		if (!isScalar(value) && DeferredConverter.resolve(this.converter) instanceof TreeConverter trees) {
			return write(toTree(trees, value), use, depth + 1);
		}
		return (value instanceof Record) ? map(components(value), use, depth) : this.codec.write(value, false);
	}

	private static boolean isScalar(Object value) {
		return value instanceof String || value instanceof byte[] || value instanceof BigInteger
				|| ClassUtils.isPrimitiveWrapper(value.getClass());
	}

	private static @Nullable Object toTree(TreeConverter trees, Object value) {
		try {
			return trees.toTree(value);
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw new IllegalArgumentException("Cannot convert a %s: %s".formatted(value.getClass().getName(), ex), ex);
		}
	}

	/**
	 * For an application without Jackson, or with a converter of its own.
	 */
	private static Map<Term, @Nullable Object> components(Object record) {
		Map<Term, @Nullable Object> components = new LinkedHashMap<>();
		for (RecordComponent component : record.getClass().getRecordComponents()) {
			Method accessor = component.getAccessor();
			ReflectionUtils.makeAccessible(accessor);
			components.put(AtomTerm.of(ErlangForms.snakeCase(component.getName())),
					ReflectionUtils.invokeMethod(accessor, record));
		}
		return components;
	}

	/**
	 * Convert the fields of a struct to a map with atom keys.
	 */
	Term fields(ElixirStruct struct) {
		if (!(write(struct.fields(), Use.ELIXIR_CALL) instanceof MapTerm map)) {
			throw new IllegalArgumentException("The fields of an ElixirStruct must be a record, an object or a map");
		}
		Map<@Nullable Object, Term> fields = new LinkedHashMap<>();
		map.entries().forEach((field) -> fields.put(atomIfText(field.getKey().toJava()), field.getValue()));
		return map(fields, Use.ELIXIR_CALL, 0);
	}

	private static @Nullable Object atomIfText(@Nullable Object key) {
		return (key instanceof String text) ? AtomTerm.of(text) : key;
	}

	/**
	 * As Jason encodes a Decimal, which the Elixir application may not have.
	 */
	private static Term text(BigDecimal number) {
		return BinaryTerm
			.ofUtf8((Math.abs((long) number.scale()) <= MAX_PLAIN_SCALE) ? number.toPlainString() : number.toString());
	}

	/**
	 * What a term is for.
	 */
	enum Use {

		BROADCAST, CHANNEL, ELIXIR_CALL, ERLANG_CALL

	}

}
