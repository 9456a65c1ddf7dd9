package io.macula.gossip.message;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.Keys;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermLimits;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.support.conversion.CheckingConverter;
import io.macula.gossip.support.conversion.DeferredConverter;
import io.macula.gossip.support.conversion.MissingHints;
import org.jspecify.annotations.Nullable;

/**
 * Writes one value for a node that supports typed values. The result is the term, plus
 * one byte for the kind of each value in it, in order of appearance.
 */
final class TypedWriter {

	/**
	 * Maximum nesting depth. It leaves room for the enclosing terms within the receiver's
	 * limit.
	 */
	static final int MAX_DEPTH = 250;

	/**
	 * Maximum number of values in a message. It leaves room for the enclosing terms
	 * within the receiver's limit.
	 */
	static final int MAX_VALUES = TermLimits.DEFAULTS.elements() - 100;

	private final ByteArrayOutputStream kinds = new ByteArrayOutputStream();

	private final JsonBudget budget = new JsonBudget();

	private final @Nullable GossipMessageConverter converter;

	private final BiConsumer<CheckingConverter, Type> check;

	private int values;

	TypedWriter(@Nullable GossipMessageConverter converter, BiConsumer<CheckingConverter, Type> check) {
		this.check = check;
		this.converter = converter;
	}

	Term message(@Nullable Object value) {
		Term term = write(value, 0);
		return TupleTerm.of(TypedReader.TAG, BinaryTerm.wrap(this.kinds.toByteArray()), term);
	}

	private Term write(@Nullable Object value, int depth) {
		if (depth > MAX_DEPTH) {
			throw new IllegalArgumentException("Values are nested deeper than %d".formatted(MAX_DEPTH));
		}
		count(1);
		Kind kind = Kind.of(value);
		this.kinds.write(kind.code());
		if (value instanceof List<?> list) {
			return list(list, depth);
		}
		if (value instanceof Set<?> set) {
			return list(checked(set), depth);
		}
		if (value instanceof Map<?, ?> map) {
			return map(map, depth);
		}
		Term term = (value != null && kind == Kind.JSON) ? BinaryTerm.wrap(json(value)) : kind.write(value);
		countWithin(term);
		return term;
	}

	private void count(int more) {
		this.values += more;
		if (this.values > MAX_VALUES) {
			throw new IllegalArgumentException(
					"A message cannot have more than %d values; split it, or send a record, which is encoded as JSON"
						.formatted(MAX_VALUES));
		}
	}

	/**
	 * Count the elements of a term in the same way as the receiver's decoder. The encoder
	 * checks the depth.
	 */
	private void countWithin(Term term) {
		Deque<Term> open = new ArrayDeque<>(0);
		for (Term next = term; next != null; next = open.poll()) {
			for (Term part : partsOf(next)) {
				count(1);
				if (!(part instanceof BinaryTerm)) {
					open.add(part);
				}
			}
			if (next instanceof ListTerm list && !list.elements().isEmpty()) {
				count(1);
				open.add((list.tail() != null) ? list.tail() : ListTerm.EMPTY);
			}
		}
	}

	private static List<Term> partsOf(Term term) {
		if (term instanceof MapTerm map) {
			return map.entries().stream().flatMap((entry) -> Stream.of(entry.getKey(), entry.getValue())).toList();
		}
		if (term instanceof ListTerm list) {
			return list.elements();
		}
		return (term instanceof TupleTerm tuple) ? tuple.elements() : List.of();
	}

	private Term list(Collection<?> values, int depth) {
		List<Term> elements = new ArrayList<>(values.size());
		for (Object value : values) {
			elements.add(write(value, depth + 1));
		}
		count(elements.isEmpty() ? 0 : 1);
		return ListTerm.of(elements);
	}

	private Term map(Map<?, ?> map, int depth) {
		checked(map.keySet());
		return Keys.toTerm(map, (value) -> write(value, depth + 1));
	}

	private static <T extends Collection<?>> T checked(T keys) {
		if (!Keys.areFew(keys)) {
			throw new IllegalArgumentException(
					"A map or set has %d keys that are not of one comparable class; the limit is %d"
						.formatted(keys.size(), Keys.MOST_UNSORTED));
		}
		return keys;
	}

	private byte[] json(Object value) {
		GossipMessageConverter converter = DeferredConverter.resolve(this.converter);
		if (converter == null) {
			throw new IllegalArgumentException(
					"%s cannot be sent: no JSON converter is available; add spring-boot-starter-jackson or define a GossipMessageConverter bean"
						.formatted(value.getClass().getTypeName()));
		}
		byte[] json = json(converter, value);
		if (!this.budget.add(json)) {
			throw new IllegalArgumentException("%s cannot be sent: its JSON has more than %d values, or is not UTF-8"
				.formatted(value.getClass().getTypeName(), JsonBudget.MAX_VALUES));
		}
		if (converter instanceof CheckingConverter checking) {
			this.check.accept(checking, value.getClass());
		}
		return json;
	}

	static byte[] json(GossipMessageConverter converter, Object value) {
		MissingHints.check(value);
		try {
			return converter.write(value);
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw new IllegalArgumentException(
					"%s cannot be sent: JSON serialization failed: %s".formatted(value.getClass().getTypeName(), ex),
					ex);
		}
	}

}
