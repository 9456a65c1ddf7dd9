package io.macula.gossip.autoconfigure.cache;

import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;

import io.macula.gossip.autoconfigure.scan.AnnotatedMethods;
import io.macula.gossip.cache.library.CacheLibrary;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds the caches that JCache's annotations use.
 */
final class JCacheAnnotations {

	private static final boolean PRESENT = CacheLibrary.JCACHE.isPresent();

	private JCacheAnnotations() {
	}

	static boolean areUsedToChange(ConfigurableListableBeanFactory beans) {
		return PRESENT && !names(beans, List.of(CacheRemove.class, CacheRemoveAll.class, CachePut.class)).isEmpty();
	}

	static List<String> names(ConfigurableListableBeanFactory beans) {
		return PRESENT
				? names(beans, List.of(CacheResult.class, CacheRemove.class, CacheRemoveAll.class, CachePut.class))
				: List.of();
	}

	static List<String> read(ConfigurableListableBeanFactory beans) {
		return PRESENT ? names(beans, List.of(CacheResult.class)) : List.of();
	}

	private static List<String> names(ConfigurableListableBeanFactory beans,
			List<Class<? extends Annotation>> annotations) {
		AnnotatedMethods methods = new AnnotatedMethods(beans);
		List<String> names = new ArrayList<>();
		annotations.forEach((annotation) -> methods.with(annotation).forEach((found) -> names.add(cacheName(found))));
		return names;
	}

	private static String cacheName(AnnotatedMethods.Found<? extends Annotation> found) {
		if (AnnotationUtils.getValue(found.annotation(), "cacheName") instanceof String name && !name.isEmpty()) {
			return name;
		}
		CacheDefaults defaults = AnnotatedElementUtils.findMergedAnnotation(found.method().getDeclaringClass(),
				CacheDefaults.class);
		if (defaults != null && !defaults.cacheName().isEmpty()) {
			return defaults.cacheName();
		}
		return ClassUtils.getQualifiedMethodName(found.method()) + Stream.of(found.method().getParameterTypes())
			.map(Class::getName)
			.collect(Collectors.joining(",", "(", ")"));
	}

}
