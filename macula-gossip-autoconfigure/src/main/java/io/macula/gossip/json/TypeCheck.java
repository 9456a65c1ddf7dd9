package io.macula.gossip.json;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.support.conversion.CheckingConverter;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Checks a type before its values are sent. It refuses a type whose JSON would be empty,
 * and warns once about one that would lose fields or be unreadable. It uses only a
 * {@link TypeDescription} and never a value, and is quiet where the application's
 * annotations choose what is sent. Thread-safe.
 */
public final class TypeCheck implements CheckingConverter {

	private static final Log logger = LogFactory.getLog(GossipMessageConverter.class);

	private static final List<Class<? extends Annotation>> CUSTOM = List.of(JsonTypeInfo.class, JsonUnwrapped.class,
			JsonIgnore.class, JsonIgnoreProperties.class, JsonAnySetter.class, JacksonInject.class, JsonFormat.class);

	private final JacksonFunction<Type, @Nullable TypeDescription> jackson;

	private final Set<Use> checked = ConcurrentHashMap.newKeySet();

	private final Set<Type> reported = ConcurrentHashMap.newKeySet();

	/**
	 * Create a check.
	 * @param jackson describes a type, if it is written and read property by property
	 */
	public TypeCheck(JacksonFunction<Type, @Nullable TypeDescription> jackson) {
		this.jackson = jackson;
	}

	@Override
	public void check(Type type) {
		check(new Use(type, false));
	}

	@Override
	public void checkResponse(Type type) {
		check(new Use(type, true));
	}

	private void check(Use use) {
		if (!this.checked.contains(use)) {
			List<Problem> problems = problems(use);
			problems.forEach((problem) -> Assert.isTrue(!problem.certain(), problem::text));
			this.checked.add(use);
			if (!problems.isEmpty() && this.reported.add(use.type())) {
				logger.warn(problems.stream().map(Problem::text).collect(Collectors.joining(" ")));
			}
		}
	}

	/**
	 * Return whether the sender of a type is warned that its final fields do not travel.
	 */
	public boolean warnsOfFinalFields(Class<?> type) {
		return problems(new Use(type, true)).stream().anyMatch(Problem::ofFinalFields);
	}

	private List<Problem> problems(Use use) {
		return Advisory.find(use.type().getTypeName(), () -> problems(use.type(), "", false, use, new HashSet<>()));
	}

	/**
	 * Return the problems of a type, with at most one for each of its properties.
	 * @param path the properties that lead from the sent type to this one
	 * @param skippable whether one of them is a final field that the receiver can skip
	 */
	private List<Problem> problems(Type type, String path, boolean skippable, Use use,
			Set<Map.Entry<Type, Boolean>> visited) throws IOException {
		TypeDescription description = visited.add(Map.entry(type, skippable)) ? this.jackson.apply(type) : null;
		// A declared type may stand for its subtypes
		if (description == null || ClassUtils.isInnerClass(description.type())
				|| (description.polymorphic() && description.type() != use.type())) {
			return List.of();
		}
		String sent = use.type().getTypeName();
		String when = path.isEmpty() ? "" : " if '%s' has a value".formatted(path);
		if (description.obstacle() != null) {
			boolean skipped = skippable && description.obstacle() != TypeDescription.Obstacle.MAP_KEY;
			String text = skipped
					? "The final fields of %s keep the receiver's own values%s, because that value cannot be read from its own JSON. That is harmless only for constants. %s"
					: "%s cannot be read from its own JSON%s, which affects the nodes that declare this type. %s";
			return use.isAffectedBy(skipped || description.obstacle() == TypeDescription.Obstacle.MAP_KEY,
					description.type())
							? List.of(new Problem(text.formatted(sent, when, fix(description.obstacle(), description)),
									skipped, false))
							: List.of();
		}
		List<Problem> problems = new ArrayList<>();
		List<String> lost = description.lost();
		if (!lost.isEmpty()) {
			problems.add(new Problem(
					"%s does not arrive whole on nodes that declare this type%s: its JSON lacks %s. Annotate them with @JsonProperty, use a record, or add Lombok's @Jacksonized. Mark a field that need not travel with @JsonIgnore."
						.formatted(sent, when, description.qualified(lost)),
					false, path.isEmpty() && description.written().isEmpty()));
		}
		for (TypeDescription.Property property : description.read()) {
			if (!property.custom() && property.isAmong(description.written())) {
				String inner = (path.isEmpty() ? "" : path + ".") + property.names().get(0);
				problems(property.type(), inner, skippable || property.skippable(), use, visited).stream()
					.findFirst()
					.ifPresent(problems::add);
			}
		}
		return problems;
	}

	private static String fix(TypeDescription.Obstacle obstacle, TypeDescription description) {
		String type = description.type().getSimpleName();
		// Jackson takes an interface with a factory method for a class
		boolean isAbstract = obstacle == TypeDescription.Obstacle.NO_CONSTRUCTOR && description.type().isInterface();
		return switch (isAbstract ? TypeDescription.Obstacle.ABSTRACT : obstacle) {
			case NO_CONSTRUCTOR ->
				"For %s, add a no-argument constructor or a @JsonCreator, use a record, or add Lombok's @Jacksonized."
					.formatted(description.fields().isEmpty() ? type
							: "the fields " + description.qualified(description.fields()));
			case ABSTRACT ->
				"Add @JsonTypeInfo and @JsonSubTypes to %s, declare a concrete type, or mark the property with @JsonIgnore."
					.formatted(type);
			case JACKSON_3_0 ->
				"With Jackson 3.0, a property of %s cannot have @JsonUnwrapped, @JsonIgnoreProperties or an external type id. Upgrade to Spring Boot 4.0.9 or later."
					.formatted(type);
			case MAP_KEY ->
				"A map key travels as text, so give %s a @JsonValue and a @JsonCreator, or send a list of entries."
					.formatted(type);
		};
	}

	/**
	 * Return whether an annotation that both versions of Jackson share decides how a
	 * property travels.
	 */
	public static boolean isCustom(Function<Class<? extends Annotation>, @Nullable Annotation> annotations) {
		return CUSTOM.stream().anyMatch((type) -> annotations.apply(type) != null)
				|| (annotations.apply(JsonProperty.class) instanceof JsonProperty explicit
						&& explicit.access() != JsonProperty.Access.AUTO);
	}

	private record Problem(String text, boolean ofFinalFields, boolean certain) {
	}

	/**
	 * A type that is sent.
	 */
	private record Use(Type type, boolean response) {

		/**
		 * An unreadable response fails its call, so only a silent change matters there.
		 * The bound of a type variable stands for the argument that the receiver
		 * declares.
		 */
		boolean isAffectedBy(boolean silent, Class<?> culprit) {
			boolean bound = this.type instanceof Class<?> raw && Stream.of(raw.getTypeParameters())
				.anyMatch((variable) -> variable.getBounds()[0].getTypeName().contains(culprit.getName()));
			return !bound && (!this.response || silent);
		}

	}

}
