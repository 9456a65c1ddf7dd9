package io.macula.gossip.json;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Lists the spellings of a property under Jackson's naming strategies, and records the
 * field names that each type accepts. That detects JSON which has none of a type's
 * fields. Thread-safe.
 */
public final class FieldNames {

	private static final Pattern WORD_START = Pattern.compile("(?<=[^A-Z_])(?=[A-Z])");

	/**
	 * Jackson's kebab and dot cases also end a word after an abbreviation.
	 */
	private static final Pattern WORD_START_OR_ABBREVIATION_END = Pattern
		.compile("(?<=[^A-Z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

	/**
	 * Elixir code often has {@code address_line_1}, where Jackson has
	 * {@code address_line1}.
	 */
	private static final Pattern NUMBER_START = Pattern.compile("(?<=[a-z])(?=\\d)");

	private static final Pattern ACCESSOR_PREFIX = Pattern.compile("^(set|get|with)(?=[A-Z])");

	private final Map<Class<?>, Set<String>> accepted = new ConcurrentHashMap<>();

	/**
	 * For each type, the start of a JSON object whose first field it accepts.
	 */
	private final Map<Class<?>, byte[]> knownStarts = new ConcurrentHashMap<>();

	/**
	 * Return the name of a property under each of Jackson's naming strategies.
	 * @param member a field or an accessor, or what declares a parameter
	 * @param parameter the index of the parameter, or -1
	 */
	public static List<String> spellings(@Nullable Member member, int parameter) {
		String name = javaName(member, parameter);
		// Lombok's getter for "boolean isPaid" makes Jackson write "paid"
		if (parameter >= 0 && member instanceof Executable executable
				&& executable.getParameterTypes()[parameter] == boolean.class && name.matches("is[A-Z].*")
				&& !executable.getDeclaringClass().isRecord()) {
			return Stream.of(name, StringUtils.uncapitalize(name.substring(2)))
				.flatMap((each) -> spellings(each).stream())
				.toList();
		}
		return spellings(name);
	}

	private static List<String> spellings(String name) {
		if (name.isEmpty()) {
			return List.of();
		}
		String snake = WORD_START.matcher(name).replaceAll("_").toLowerCase(Locale.ROOT);
		String kebab = WORD_START_OR_ABBREVIATION_END.matcher(name).replaceAll("-").toLowerCase(Locale.ROOT);
		return Stream
			.of(name, StringUtils.capitalize(name), name.toLowerCase(Locale.ROOT), snake,
					snake.toUpperCase(Locale.ROOT), kebab, kebab.replace('-', '.'),
					NUMBER_START.matcher(snake).replaceAll("_"))
			.distinct()
			.toList();
	}

	private static String javaName(@Nullable Member member, int index) {
		if (member instanceof Executable executable && index >= 0) {
			Parameter parameter = executable.getParameters()[index];
			return parameter.isNamePresent() ? parameter.getName() : "";
		}
		if (member instanceof Method method) {
			return StringUtils.uncapitalize(ACCESSOR_PREFIX.matcher(method.getName()).replaceFirst(""));
		}
		return (member instanceof Field field) ? field.getName() : "";
	}

	/**
	 * Record the names of a type that is read field by field.
	 */
	public void register(Class<?> type, Collection<String> names) {
		if (!names.isEmpty()) {
			Set<String> set = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
			set.addAll(names);
			this.accepted.put(type, set);
		}
	}

	/**
	 * Return whether only a parser can tell if a value was read from any field. A sender
	 * writes each value of a type with the same first field, so that is rare.
	 */
	public boolean needsParsing(Object value, byte[] json) {
		if (!this.accepted.containsKey(value.getClass())) {
			return false;
		}
		byte[] start = this.knownStarts.get(value.getClass());
		return start == null || json.length < start.length
				|| !Arrays.equals(json, 0, start.length, start, 0, start.length);
	}

	/**
	 * Check the field at which a parser has stopped.
	 * @param field the first that the value accepts, or else the last; {@code null} if
	 * there is none
	 */
	public @Nullable Object checkedAt(Object value, @Nullable String field) {
		if (field != null) {
			checked(value, List.of(field));
			this.knownStarts.put(value.getClass(), ("{\"" + field + "\":").getBytes(StandardCharsets.UTF_8));
		}
		return value;
	}

	/**
	 * Return whether a value's type has a field, or is not read field by field.
	 */
	public boolean accepts(@Nullable Object value, @Nullable Object field) {
		Set<String> names = (value != null) ? this.accepted.get(value.getClass()) : null;
		return names == null || (field instanceof String && names.contains(field));
	}

	/**
	 * Check that a value was read from at least one of the given fields, if there are
	 * any.
	 */
	public @Nullable Object checked(@Nullable Object value, Collection<?> fields) {
		Assert.isTrue(fields.isEmpty() || fields.stream().anyMatch((field) -> accepts(value, field)),
				() -> "None of the JSON's fields belongs to %s. Use the same field names on both nodes."
					.formatted(ClassUtils.getDescriptiveType(value)));
		return value;
	}

}
