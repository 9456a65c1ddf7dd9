package io.macula.gossip.json;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The properties that Jackson writes for a class, and those that it reads back, in a form
 * that suits Jackson 2 and 3. {@link TypeCheck} compares the two to warn about a field
 * that would not arrive.
 *
 * @param obstacle why it cannot be read, or {@code null}
 * @param ignored the names whose absence is no loss, such as those with
 * {@code @JsonIgnore}
 */
public record TypeDescription(Class<?> type, @Nullable Obstacle obstacle, boolean polymorphic, Set<String> written,
		Set<String> ignored, List<Property> read) {

	public static TypeDescription of(Class<?> type, Obstacle obstacle) {
		return new TypeDescription(type, obstacle, false, Set.of(), Set.of(), List.of());
	}

	/**
	 * Describe a class for which Jackson has no reader, so that the cause is looked for
	 * in its properties.
	 */
	public static TypeDescription ofWritten(Class<?> type, List<Property> properties) {
		return new TypeDescription(type, null, false,
				properties.stream().map((property) -> property.names().get(0)).collect(Collectors.toSet()), Set.of(),
				properties);
	}

	/**
	 * Return whether a class has a record's generated {@code toString}, which no
	 * constructor reads back.
	 */
	public static boolean hasGeneratedText(Class<?> type) {
		Method method = ReflectionUtils.findMethod(type, "toString");
		return type.isRecord() && method != null && Modifier.isFinal(method.getModifiers());
	}

	List<String> lost() {
		if (this.written.isEmpty() && !this.type.isAnnotationPresent(JsonIgnoreProperties.class)) {
			return fields().stream().filter((field) -> !this.ignored.contains(field)).toList();
		}
		return this.read.stream()
			.filter((property) -> property.parameter() && !property.custom() && !property.isAmong(this.written)
					&& !property.isAmong(this.ignored) && isLost(property))
			.map((property) -> property.names().get(0))
			.toList();
	}

	/**
	 * A setter or field may make up for a parameter, as {@code setPaid} does for
	 * {@code isPaid}.
	 */
	private boolean isLost(Property parameter) {
		if (!parameter.isAmong(fields())) {
			// It matters only if it stands for a field of another name
			return fields().stream()
				.filter(this.written::contains)
				.anyMatch((field) -> this.read.stream().noneMatch((other) -> other.isAmong(Set.of(field))));
		}
		return this.read.stream()
			.noneMatch((other) -> !other.parameter() && other.isAmong(this.written)
					&& StringUtils.endsWithIgnoreCase(parameter.names().get(0), other.names().get(0)));
	}

	List<String> fields() {
		List<String> names = new ArrayList<>();
		ReflectionUtils.doWithFields(this.type, (field) -> names.add(field
			.getName()), (field) -> !Modifier.isStatic(field.getModifiers()) && !field.getName().contains("$")
					&& !(Modifier.isTransient(field.getModifiers()) || field.isAnnotationPresent(JsonIgnore.class)));
		return names;
	}

	List<String> qualified(List<String> names) {
		return names.stream().map((name) -> this.type.getSimpleName() + "." + name).toList();
	}

	/**
	 * Why Jackson cannot read a type from its own JSON.
	 */
	public enum Obstacle {

		/**
		 * It has no constructor or factory method that Jackson can use.
		 */
		NO_CONSTRUCTOR,

		/**
		 * It is abstract, and its JSON has no type id.
		 */
		ABSTRACT,

		/**
		 * It is the key of a map, and cannot be read back from its text.
		 */
		MAP_KEY,

		/**
		 * Jackson 3.0 fails on the aliases of a class from which it removes a property.
		 */
		JACKSON_3_0

	}

	/**
	 * A property that Jackson reads.
	 *
	 * @param names its name, followed by its aliases
	 * @param custom whether an annotation decides how it travels
	 * @param skippable whether it is a final field that the receiver skips if it is
	 * unreadable
	 */
	public record Property(List<String> names, Type type, boolean parameter, boolean custom, boolean skippable) {

		public Property(List<String> names, Type type, boolean parameter, boolean custom) {
			this(names, type, parameter, custom, false);
		}

		boolean isAmong(Collection<String> others) {
			return others.stream().anyMatch((other) -> this.names.stream().anyMatch(other::equalsIgnoreCase));
		}

	}

}
