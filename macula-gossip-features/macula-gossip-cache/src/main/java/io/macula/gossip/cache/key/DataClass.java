package io.macula.gossip.cache.key;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;

/**
 * Reads Kotlin's data classes through the methods that its compiler generates, which
 * needs no Kotlin library.
 */
final class DataClass {

	private static final ClassValue<List<Method>> COMPONENTS = new ClassValue<>() {

		@Override
		protected List<Method> computeValue(Class<?> type) {
			List<Method> components = new ArrayList<>();
			if (KotlinDetector.isKotlinType(type) && find(type, "copy") != null) {
				for (Method next = find(type, "component1"); next != null; next = find(type,
						"component" + (components.size() + 1))) {
					components.add(next);
				}
			}
			return components.stream()
				.allMatch((method) -> method.getParameterCount() == 0 && method.trySetAccessible())
						? List.copyOf(components) : List.of();
		}

	};

	private DataClass() {
	}

	/**
	 * The name has a suffix if the method is internal or involves a value class.
	 */
	private static @Nullable Method find(Class<?> type, String name) {
		return Stream.of(type.getDeclaredMethods())
			.filter((method) -> method.getName().matches(name + "([-$].*)?"))
			.findFirst()
			.orElse(null);
	}

	static boolean includes(Object key) {
		return !COMPONENTS.get(key.getClass()).isEmpty();
	}

	static List<?> components(Object key) {
		List<@Nullable Object> values = new ArrayList<>();
		COMPONENTS.get(key.getClass()).forEach((method) -> values.add(ReflectionUtils.invokeMethod(method, key)));
		return values;
	}

	/**
	 * Return whether a key is a data class that is equal by all its components. Nothing
	 * marks the generated {@code equals}, but a class with its own also has another hash
	 * code.
	 */
	static boolean isPlain(Object key) {
		return includes(key) && key.hashCode() == components(key).stream()
			.mapToInt(Objects::hashCode)
			.reduce(0, (hash, component) -> 31 * hash + component);
	}

}
