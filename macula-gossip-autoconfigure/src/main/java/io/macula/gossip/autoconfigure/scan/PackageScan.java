package io.macula.gossip.autoconfigure.scan;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Finds concrete classes on the class path.
 */
public final class PackageScan {

	private PackageScan() {
	}

	public static List<Class<?>> find(Collection<String> packages, TypeFilter filter, @Nullable ClassLoader loader) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.setResourceLoader(new DefaultResourceLoader(loader));
		scanner.addIncludeFilter(filter);
		return load(packages.stream()
			.flatMap((name) -> scanner.findCandidateComponents(name).stream())
			.map((found) -> Objects.requireNonNull(found.getBeanClassName())), loader);
	}

	/**
	 * Load the classes that a scan has found, and fail if one is missing.
	 */
	public static List<Class<?>> load(Stream<String> names, @Nullable ClassLoader loader) {
		return names.distinct().<Class<?>>map((name) -> ClassUtils.resolveClassName(name, loader)).toList();
	}

}
