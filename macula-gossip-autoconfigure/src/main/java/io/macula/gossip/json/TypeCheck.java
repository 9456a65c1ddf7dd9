package io.macula.gossip.json;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.support.CheckingConverter;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Warns once about each type that cannot arrive whole, judging by Jackson's description
 * of it. It never sees a value, and is quiet where the application has chosen what
 * travels. Thread-safe.
 */
final class TypeCheck implements CheckingConverter {

	private static final Log logger = LogFactory.getLog(GossipMessageConverter.class);

	/** By name, because some differ between the versions of Jackson. */
	private static final Set<String> CUSTOM = Set.of("JsonSerialize", "JsonDeserialize", "JsonTypeInfo",
			"JsonUnwrapped", "JsonIgnore", "JsonIgnoreProperties", "JsonAnySetter", "JacksonInject", "JsonFormat");

	private final JacksonFunction<Type, @Nullable Description> jackson;

	private final Set<Type> checked = ConcurrentHashMap.newKeySet();

	/**
	 * Create a check.
	 * @param jackson describes a type, if it is written and read property by property
	 */
	TypeCheck(JacksonFunction<Type, @Nullable Description> jackson) {
		this.jackson = jackson;
	}

	@Override
	public void check(Type type) {
		try {
			if (this.checked.add(type)) {
				check(type, type, new HashSet<>());
			}
		}
		catch (IOException | RuntimeException | LinkageError | StackOverflowError ex) {
			logger.debug("Failed to check " + type.getTypeName(), ex);
		}
	}

	private void check(Type type, Type sent, Set<Type> visited) throws IOException {
		Description description = visited.add(type) ? this.jackson.apply(type) : null;
		// A declared type may stand for its subtypes
		if (description == null || ClassUtils.isInnerClass(description.type())
				|| (description.polymorphic() && description.type() != sent)) {
			return;
		}
		List<String> lost = description.lost();
		if (!description.constructible()) {
			logger.warn(
					"%s cannot be read from its own JSON, so nodes that declare this type drop it. For the fields %s, add a no-argument constructor or a @JsonCreator, use a record, or add Lombok's @Jacksonized."
						.formatted(sent.getTypeName(), description.qualified(description.fields())));
		}
		else if (!lost.isEmpty()) {
			logger.warn(
					"%s does not arrive whole on other nodes: its JSON lacks %s. Annotate them with @JsonProperty, use a record, or add Lombok's @Jacksonized. Mark a field that need not travel with @JsonIgnore."
						.formatted(sent.getTypeName(), description.qualified(lost)));
		}
		for (Property property : description.read()) {
			if (!property.custom() && property.isAmong(description.written())) {
				check(property.type(), sent, visited);
			}
		}
	}

	/**
	 * Return whether a property's annotations decide how it travels.
	 */
	static boolean isCustom(Stream<Annotation> annotations) {
		return annotations.anyMatch((annotation) -> CUSTOM.contains(annotation.annotationType().getSimpleName())
				|| (annotation instanceof JsonProperty explicit && explicit.access() != JsonProperty.Access.AUTO));
	}

	/**
	 * How Jackson writes and reads a class.
	 *
	 * @param ignored the properties that are not written on purpose, among others
	 */
	record Description(Class<?> type, boolean constructible, boolean polymorphic, Set<String> written,
			Set<String> ignored, List<Property> read) {

		private List<String> lost() {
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

		private List<String> fields() {
			List<String> names = new ArrayList<>();
			ReflectionUtils.doWithFields(this.type, (field) -> names.add(field.getName()),
					(field) -> !Modifier.isStatic(field.getModifiers()) && !field
						.getName()
						.contains("$")
							&& !(Modifier.isTransient(field.getModifiers())
									|| field.isAnnotationPresent(JsonIgnore.class)));
			return names;
		}

		private List<String> qualified(List<String> names) {
			return names.stream().map((name) -> this.type.getSimpleName() + "." + name).toList();
		}

	}

	/**
	 * A property that Jackson reads.
	 *
	 * @param names its name, followed by its aliases
	 * @param custom whether an annotation decides how it travels
	 */
	record Property(List<String> names, Type type, boolean parameter, boolean custom) {

		private boolean isAmong(Collection<String> others) {
			return others.stream().anyMatch((other) -> this.names.stream().anyMatch(other::equalsIgnoreCase));
		}

	}

}
