package io.macula.gossip.event;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.Assert;

/**
 * The event types that this application accepts, by their names. Thread-safe.
 */
@Internal
public final class EventTypes {

	private static final int MAX_NAME_LENGTH = 255;

	private static final ClassValue<String> NAMES = new ClassValue<>() {

		@Override
		protected String computeValue(Class<?> type) {
			ClusterEvent annotation = type.getAnnotation(ClusterEvent.class);
			Assert.isTrue(annotation != null,
					() -> "%s is not a cluster event. Annotate it with @ClusterEvent(\"a-name\")."
						.formatted(type.getName()));
			Assert.isTrue(!ApplicationEvent.class.isAssignableFrom(type),
					() -> "The cluster event %s must not extend ApplicationEvent. Use a record or a plain bean."
						.formatted(type.getName()));
			Assert.isTrue(!annotation.value().isBlank() && annotation.value().length() <= MAX_NAME_LENGTH,
					() -> "The name in @ClusterEvent on %s must have 1 to %d characters.".formatted(type.getName(),
							MAX_NAME_LENGTH));
			return annotation.value();
		}

	};

	private final Map<String, Class<?>> types = new ConcurrentHashMap<>();

	/**
	 * The declared types by name and type arguments, which are empty for a raw type.
	 */
	private final Map<Form, Type> forms = new ConcurrentHashMap<>();

	/**
	 * Return the wire name of a type.
	 * @param type the type
	 * @return its name
	 * @throws IllegalArgumentException if it is not a valid cluster event
	 */
	public static String nameOf(Class<?> type) {
		return NAMES.get(type);
	}

	/**
	 * Return the cluster events that an {@code @EventListener} method declares.
	 * @param listener the method
	 * @return the types, possibly none
	 */
	public static Stream<ResolvableType> declaredBy(Method listener) {
		return reachableFrom(listener).filter((type) -> type.toClass().isAnnotationPresent(ClusterEvent.class))
			.map(EventTypes::resolved);
	}

	/**
	 * Return the sealed types through which a listener declares its events.
	 * @param listener the method
	 * @return the types, including nested ones
	 */
	public static Stream<Class<?>> sealedTypesOf(Method listener) {
		return reachableFrom(listener).<Class<?>>map(ResolvableType::toClass).filter(Class::isSealed);
	}

	private static Stream<ResolvableType> reachableFrom(Method listener) {
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(listener, EventListener.class);
		if (annotation == null) {
			return Stream.empty();
		}
		Stream<ResolvableType> parameters = IntStream.range(0, listener.getParameterCount())
			.mapToObj((index) -> ResolvableType.forMethodParameter(listener, index))
			.map((type) -> PayloadApplicationEvent.class.isAssignableFrom(type.toClass())
					? type.as(PayloadApplicationEvent.class).getGeneric() : type);
		return Stream.concat(Stream.of(annotation.classes()).map(ResolvableType::forClass), parameters)
			.flatMap(EventTypes::withSubtypes);
	}

	/**
	 * Return a type without variables or wildcards, which a JSON converter can read. It
	 * is raw unless all arguments are known.
	 */
	private static ResolvableType resolved(ResolvableType type) {
		return argumentsOf(type).isEmpty() ? ResolvableType.forClass(type.toClass())
				: ResolvableType.forClassWithGenerics(type.toClass(),
						Stream.of(type.getGenerics()).map(EventTypes::resolved).toArray(ResolvableType[]::new));
	}

	private static Stream<ResolvableType> withSubtypes(ResolvableType type) {
		return Stream.concat(Stream.of(type),
				Stream.ofNullable(type.toClass().getPermittedSubclasses())
					.flatMap(Stream::of)
					.map(ResolvableType::forClass)
					.flatMap(EventTypes::withSubtypes));
	}

	/**
	 * Describe the type arguments of a generic event by their simple names, such as
	 * {@code <Price>}. A receiver only compares the text with what its listeners declare.
	 * @return the text, which is empty unless all arguments are known
	 */
	static String argumentsOf(ResolvableType type) {
		if (type.getType() instanceof Class || !type.hasGenerics() || Stream.of(type.getGenerics())
			.anyMatch((argument) -> argument.resolve() == null || argument.getType() instanceof WildcardType)) {
			return "";
		}
		return Stream.of(type.getGenerics())
			.map((argument) -> argument.toClass().getSimpleName() + argumentsOf(argument))
			.collect(Collectors.joining(",", "<", ">"));
	}

	/**
	 * Accept a type.
	 * @param type the type
	 * @throws IllegalArgumentException if it is not a valid cluster event, or its name is
	 * taken
	 */
	public void register(ResolvableType type) {
		Class<?> raw = type.toClass();
		Class<?> other = this.types.putIfAbsent(nameOf(raw), raw);
		if (other != null && other != raw) {
			throw new IllegalArgumentException("%s and %s are both named '%s'. Change the name in one @ClusterEvent."
				.formatted(other.getName(), raw.getName(), nameOf(raw)));
		}
		this.forms.putIfAbsent(new Form(nameOf(raw), argumentsOf(type)), type.getType());
	}

	/**
	 * Return the type to read an event as, or {@code null} if no listener would get it.
	 */
	@Nullable Type find(String name, String arguments) {
		Type exact = this.forms.get(new Form(name, arguments));
		return (exact != null) ? exact : this.forms.get(new Form(name, ""));
	}

	boolean includes(String name) {
		return this.types.containsKey(name);
	}

	/**
	 * Return the names of the registered events, sorted.
	 */
	public Set<String> names() {
		return new TreeSet<>(this.types.keySet());
	}

	private record Form(String name, String arguments) {
	}

}
