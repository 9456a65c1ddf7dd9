package io.macula.gossip.event;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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
	public static Stream<Class<?>> declaredBy(Method listener) {
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(listener, EventListener.class);
		if (annotation == null) {
			return Stream.empty();
		}
		Stream<Class<?>> parameters = IntStream.range(0, listener.getParameterCount())
			.mapToObj((index) -> ResolvableType.forMethodParameter(listener, index))
			.map((type) -> PayloadApplicationEvent.class.isAssignableFrom(type.toClass())
					? type.as(PayloadApplicationEvent.class).getGeneric().toClass() : type.toClass());
		return Stream.concat(Stream.of(annotation.classes()), parameters)
			.flatMap(EventTypes::withSubtypes)
			.filter((type) -> type.isAnnotationPresent(ClusterEvent.class));
	}

	private static Stream<Class<?>> withSubtypes(Class<?> type) {
		return type.isSealed() ? Stream.concat(Stream.of(type),
				Stream.of(type.getPermittedSubclasses()).flatMap(EventTypes::withSubtypes)) : Stream.of(type);
	}

	/**
	 * Accept a type.
	 * @param type the type
	 * @throws IllegalArgumentException if it is not a valid cluster event, or its name is
	 * taken
	 */
	public void register(Class<?> type) {
		Class<?> other = this.types.putIfAbsent(nameOf(type), type);
		if (other != null && other != type) {
			throw new IllegalArgumentException("%s and %s are both named '%s'. Change the name in one @ClusterEvent."
				.formatted(other.getName(), type.getName(), nameOf(type)));
		}
	}

	@Nullable Class<?> find(String name) {
		return this.types.get(name);
	}

}
