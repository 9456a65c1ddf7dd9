package io.macula.gossip.json;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the times that may have travelled as numbers, whose unit JSON does not show.
 */
final class NumericTimes {

	private static final List<Class<?>> TIMES = List.of(Temporal.class, TemporalAmount.class, Date.class,
			Calendar.class);

	private static final Pattern TIME_AS_TEXT = Pattern.compile("\"(\\d{4}-\\d\\d-\\d\\d|PT\\d)[^\"]{0,80}\"(?!\\s*:)");

	private static final Pattern TEXT_OR_NUMBER = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[-\\d.]+");

	private NumericTimes() {
	}

	/**
	 * Return whether a field holds times at any depth, and its JSON has none as text.
	 */
	static boolean mayBeIn(Field field, String json) {
		return holdsTime(ResolvableType.forField(field), new HashSet<>()) && !TIME_AS_TEXT.matcher(json).find();
	}

	/**
	 * Return the numbers in JSON. They are sorted, because a set may have another order
	 * on each node.
	 */
	static List<String> numbersIn(String json) {
		return TEXT_OR_NUMBER.matcher(json)
			.results()
			.map(MatchResult::group)
			.filter((token) -> !token.startsWith("\""))
			.sorted()
			.toList();
	}

	private static boolean holdsTime(ResolvableType type, Set<Type> visited) {
		Class<?> raw = type.toClass();
		if (TIMES.stream().anyMatch((time) -> time.isAssignableFrom(raw))) {
			return true;
		}
		if (!visited.add(type.getType())) {
			return false;
		}
		// A map's keys are always text
		List<ResolvableType> parts = new ArrayList<>(
				Map.class.isAssignableFrom(raw) ? List.of(type.asMap().getGeneric(1)) : List.of(type.getGenerics()));
		parts.add(type.getComponentType());
		ReflectionUtils.doWithFields(raw, (field) -> parts.add(ResolvableType.forField(field)),
				(field) -> !Modifier.isStatic(field.getModifiers())
						&& !field.getDeclaringClass().getName().startsWith("java."));
		return parts.stream().anyMatch((part) -> holdsTime(part, visited));
	}

}
