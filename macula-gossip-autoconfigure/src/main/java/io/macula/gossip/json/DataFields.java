package io.macula.gossip.json;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The fields that should survive the trip to another node, for each type that Jackson
 * reads property by property. Thread-safe.
 */
final class DataFields {

	/** With these, the application has chosen what travels. */
	private static final Set<String> DELIBERATE = Set.of("JsonIgnore", "JsonIgnoreProperties", "JsonIncludeProperties",
			"JsonBackReference", "JsonFormat", "JsonSerialize", "JacksonInject");

	private final Map<Class<?>, List<Field>> fields = new ConcurrentHashMap<>();

	/**
	 * Record a type.
	 * @param ignored the properties that Jackson was told to ignore, also by a mix-in
	 */
	void register(Class<?> type, Set<String> ignored) {
		this.fields.computeIfAbsent(type, (key) -> find(type, ignored));
	}

	/**
	 * Return the fields of a type, or {@code null} if Jackson reads it as a whole.
	 */
	@Nullable List<Field> of(Class<?> type) {
		return this.fields.get(type);
	}

	static List<Field> find(Class<?> type, Set<String> ignored) {
		List<Field> found = new ArrayList<>();
		ReflectionUtils.doWithFields(type, found::add,
				(field) -> !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
						&& !field.getName().contains("$") && !isExempt(type, field, ignored)
						&& field.trySetAccessible());
		return List.copyOf(found);
	}

	private static boolean isExempt(Class<?> type, Field field, Set<String> ignored) {
		List<String> names = new ArrayList<>(FieldNames.spellings(field, -1));
		names.add(StringUtils.uncapitalize(field.getName().replaceFirst("^is(?=[A-Z])", "")));
		JsonIncludeProperties included = AnnotationUtils.findAnnotation(type, JsonIncludeProperties.class);
		String capitalized = StringUtils.capitalize(field.getName());
		return names.stream().anyMatch(ignored::contains)
				|| (included != null && Stream.of(included.value()).noneMatch(names::contains))
				|| field.getType() == ResolvableType.class || field.getType().isAnnotationPresent(JsonIgnoreType.class)
				|| isDeliberate(field)
				|| Stream.of("get" + capitalized, "is" + capitalized, field.getName())
					.flatMap((name) -> Stream.ofNullable(ReflectionUtils.findMethod(type, name)))
					.anyMatch(DataFields::isDeliberate);
	}

	private static boolean isDeliberate(AnnotatedElement member) {
		return Stream.of(member.getAnnotations())
			.anyMatch((annotation) -> DELIBERATE.contains(annotation.annotationType().getSimpleName())
					|| (annotation instanceof JsonProperty property
							&& (property.access() == JsonProperty.Access.READ_ONLY
									|| property.access() == JsonProperty.Access.WRITE_ONLY)));
	}

}
