package io.macula.gossip.json;

import java.lang.reflect.Field;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Compares a value, field by field, with the copy that was read from its JSON. Used once,
 * by one thread.
 */
final class ValueComparison {

	/** Maximum number of elements that are compared in each collection. */
	static final int MAX_ELEMENTS = 32;

	private final DataFields fields;

	private final Function<Object, byte[]> writer;

	private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

	private final Set<Field> changed = new LinkedHashSet<>();

	private final Set<Field> set = new HashSet<>();

	private final Map<Field, List<Field>> unset = new HashMap<>();

	ValueComparison(DataFields fields, Function<Object, byte[]> writer) {
		this.fields = fields;
		this.writer = writer;
	}

	Set<Field> changed() {
		return this.changed;
	}

	/**
	 * Return the fields that had a value, so that the comparison shows whether they
	 * travel.
	 */
	Set<Field> set() {
		return this.set;
	}

	/**
	 * Return the fields that had none, each with its path from the root.
	 */
	Map<Field, List<Field>> unset() {
		return this.unset;
	}

	void compare(@Nullable Object sent, @Nullable Object copy, List<Field> path) {
		if (isUnset(sent) && isUnset(copy)) {
			return;
		}
		if (sent == null || copy == null || isUnset(sent) != isUnset(copy)) {
			changed(path);
			return;
		}
		Collection<?> elements = elements(sent);
		Collection<?> copies = elements(copy);
		List<Field> fields = this.fields.of(sent.getClass());
		if (sent instanceof Map<?, ?> map && copy instanceof Map<?, ?> copiedMap) {
			Map<?, ?> byKey = new HashMap<>(copiedMap);
			map.keySet()
				.stream()
				.filter(byKey::containsKey)
				.limit(MAX_ELEMENTS)
				.forEach((key) -> compare(map.get(key), byKey.get(key), path));
		}
		else if (elements != null && copies != null) {
			compareElements(elements, copies, path);
		}
		else if (sent.getClass() != copy.getClass()) {
			compareSubclass(sent, copy, path);
		}
		else if (fields != null) {
			compareFields(fields, sent, copy, path);
		}
		else if (!isSame(sent, copy)) {
			changed(path);
		}
	}

	/**
	 * A subclass arrives as the class that its field declares. Other differences in type
	 * come from {@code Object} or a type variable, which the receiver resolves.
	 */
	private void compareSubclass(Object sent, Object copy, List<Field> path) {
		if (copy.getClass().isInstance(sent) && this.fields.of(copy.getClass()) != null && !isSame(sent, copy)) {
			changed(path);
		}
	}

	private void compareFields(List<Field> fields, Object sent, Object copy, List<Field> path) {
		if (!this.visited.add(sent)) {
			return;
		}
		for (Field field : fields) {
			List<Field> longer = Stream.concat(path.stream(), Stream.of(field)).toList();
			Object value = ReflectionUtils.getField(field, sent);
			if (!isUnset(value)) {
				this.set.add(field);
			}
			else if (!(sent instanceof Record && BeanUtils.isSimpleValueType(field.getType()))) {
				this.unset.putIfAbsent(field, longer);
			}
			compare(value, ReflectionUtils.getField(field, copy), longer);
		}
	}

	private void compareElements(Collection<?> sent, Collection<?> copies, List<Field> path) {
		if (sent.size() != copies.size()) {
			changed(path);
			return;
		}
		boolean ordered = sent instanceof List && copies instanceof List;
		Iterator<?> copy = (ordered ? copies : sorted(copies)).iterator();
		(ordered ? sent : sorted(sent)).stream()
			.limit(MAX_ELEMENTS)
			.forEach((element) -> compare(element, copy.next(), path));
	}

	private List<?> sorted(Collection<?> values) {
		Map<Object, byte[]> json = new IdentityHashMap<>();
		return values.stream()
			.sorted((first, second) -> Arrays.compare(json.computeIfAbsent(first, this.writer),
					json.computeIfAbsent(second, this.writer)))
			.toList();
	}

	/**
	 * The application's Jackson settings decide the zone and the precision of a time.
	 */
	private boolean isSame(Object sent, Object copy) {
		if (sent instanceof TemporalAccessor time && time.isSupported(ChronoField.INSTANT_SECONDS) && time
			.getLong(ChronoField.INSTANT_SECONDS) == ((TemporalAccessor) copy).getLong(ChronoField.INSTANT_SECONDS)) {
			return true;
		}
		return Arrays.equals(this.writer.apply(sent), this.writer.apply(copy)) || sent.equals(copy);
	}

	private void changed(List<Field> path) {
		if (!path.isEmpty()) {
			this.changed.add(path.get(path.size() - 1));
		}
	}

	/**
	 * Return whether a value equals what a field has that did not travel.
	 */
	static boolean isUnset(@Nullable Object value) {
		return ObjectUtils.isEmpty(value) || Boolean.FALSE.equals(value)
				|| (value instanceof Number number && number.doubleValue() == 0)
				|| (value instanceof Character character && character == 0);
	}

	/**
	 * Return the values in a container, or {@code null} for another object.
	 */
	static @Nullable Collection<?> elements(Object value) {
		if (value instanceof Map<?, ?> map) {
			return map.values();
		}
		if (value instanceof Optional<?> optional) {
			return optional.stream().toList();
		}
		if (value instanceof Object[] array) {
			return Arrays.asList(array);
		}
		return (value instanceof Collection<?> collection) ? collection : null;
	}

}
