package io.macula.gossip.autoconfigure.scan;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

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
		return packages.stream()
			.flatMap((name) -> scanner.findCandidateComponents(name).stream())
			.<Class<?>>map(
					(found) -> ClassUtils.resolveClassName(Objects.requireNonNull(found.getBeanClassName()), loader))
			.distinct()
			.toList();
	}

}
