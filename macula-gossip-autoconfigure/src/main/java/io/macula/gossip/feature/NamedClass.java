package io.macula.gossip.feature;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.util.ClassUtils;

/**
 * A class that shows whether an application has a library. A native image finds a class
 * by name only if it has a hint, so each module lists its own in an enum.
 */
public interface NamedClass {

	String className();

	default boolean isPresent() {
		return isPresent(getClass().getClassLoader());
	}

	default boolean isPresent(@Nullable ClassLoader loader) {
		return ClassUtils.isPresent(className(), loader);
	}

	/**
	 * Return the class, or {@code null} if it is absent.
	 */
	default @Nullable Class<?> load(@Nullable ClassLoader loader) {
		return isPresent(loader) ? ClassUtils.resolveClassName(className(), loader) : null;
	}

	static void registerHints(NamedClass[] classes, RuntimeHints hints, @Nullable ClassLoader loader) {
		for (NamedClass each : classes) {
			hints.reflection().registerTypeIfPresent(loader, each.className());
		}
	}

}
