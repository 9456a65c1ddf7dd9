package io.macula.gossip.feature;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.util.ReflectionUtils;

/**
 * Rules out the classes that have no method with an annotation. Each class is scanned
 * once for all annotations; Spring's search would walk the type hierarchy for each
 * method. Thread-safe.
 */
public final class MethodAnnotations {

	private static final ClassValue<Set<Class<?>>> FOUND = new ClassValue<>() {

		@Override
		protected Set<Class<?>> computeValue(Class<?> type) {
			Set<Class<?>> found = new HashSet<>();
			if (!type.getName().startsWith("java.")) {
				try {
					ReflectionUtils.doWithLocalMethods(type, (method) -> collect(method, found));
				}
				catch (IllegalStateException | LinkageError ex) {
					// Its methods refer to an optional dependency that is absent
				}
				Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
					.forEach((inherited) -> found.addAll(get(inherited)));
			}
			return Set.copyOf(found);
		}

	};

	private MethodAnnotations() {
	}

	/**
	 * Return whether a method of a class or its supertypes has an annotation, directly or
	 * composed.
	 */
	public static boolean isPresent(Class<?> type, Class<? extends Annotation> annotation) {
		return FOUND.get(type).contains(annotation);
	}

	private static void collect(AnnotatedElement element, Set<Class<?>> found) {
		for (Annotation annotation : element.getDeclaredAnnotations()) {
			if (!annotation.annotationType().getName().startsWith("java.") && found.add(annotation.annotationType())) {
				collect(annotation.annotationType(), found);
			}
		}
	}

}
