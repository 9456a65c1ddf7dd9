package io.macula.gossip.contract.value;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.util.ReflectionUtils;

/**
 * Describes a value by its fields, so that two processes can compare their copies.
 */
final class ValueDump {

	private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

	private ValueDump() {
	}

	static String of(Object value) {
		return new ValueDump().describe(value);
	}

	private String describe(Object value) {
		if (value instanceof Optional<?> optional) {
			return "Optional" + all(optional.stream());
		}
		if (value instanceof Map<?, ?> map) {
			return describe(map.entrySet());
		}
		if (value instanceof Map.Entry<?, ?> entry) {
			return describe(entry.getKey()) + "=" + describe(entry.getValue());
		}
		if (value instanceof Collection<?> collection) {
			List<String> elements = all(collection.stream());
			// The order of a set can differ between two JVMs
			return ((value instanceof Set) ? elements.stream().sorted().toList() : elements).toString();
		}
		if (value instanceof Calendar calendar) {
			return describe(calendar.getTime());
		}
		if (value instanceof Date date && !(value instanceof Timestamp)) {
			// Its own text leaves out the milliseconds
			return date.getClass().getName() + "(" + Instant.ofEpochMilli(date.getTime()) + ")";
		}
		if (value == null) {
			return "null";
		}
		if (value.getClass().isArray()) {
			return all(IntStream.range(0, Array.getLength(value)).mapToObj((i) -> Array.get(value, i))).toString();
		}
		boolean sample = value.getClass().getPackage() == getClass().getPackage() && !(value instanceof Enum);
		return value.getClass().getSimpleName() + (sample ? fields(value) : "(" + value + ")");
	}

	private List<String> all(Stream<?> values) {
		return values.map(this::describe).toList();
	}

	private String fields(Object value) {
		List<String> fields = new ArrayList<>();
		if (this.visited.add(value)) {
			ReflectionUtils.doWithFields(value.getClass(), (field) -> {
				ReflectionUtils.makeAccessible(field);
				fields.add(field.getName() + "=" + describe(field.get(value)));
			}, (field) -> !Modifier.isStatic(field.getModifiers())
					&& field.getDeclaringClass().getPackage() == getClass().getPackage());
			this.visited.remove(value);
		}
		return fields.toString();
	}

}
