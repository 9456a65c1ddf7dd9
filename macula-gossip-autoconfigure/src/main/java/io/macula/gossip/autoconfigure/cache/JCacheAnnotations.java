package io.macula.gossip.autoconfigure.cache;

import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;

import io.macula.gossip.autoconfigure.scan.AnnotatedMethods;
import io.macula.gossip.support.OptionalClass;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds the caches that JCache's annotations use. Spring handles those with an
 * interceptor of their own, which sends no evictions.
 */
final class JCacheAnnotations {

	private static final boolean PRESENT = OptionalClass.JCACHE.isPresent();

	private JCacheAnnotations() {
	}

	/**
	 * Return the caches that the annotations change, each with the problem and its fix.
	 */
	static Map<String, String> changed(ConfigurableListableBeanFactory beans) {
		Map<String, String> caches = new HashMap<>();
		if (PRESENT) {
			for (Class<? extends Annotation> annotation : List.of(CacheRemove.class, CacheRemoveAll.class,
					CachePut.class)) {
				new AnnotatedMethods(beans).with(annotation)
					.stream()
					.filter(JCacheAnnotations::isAlone)
					.forEach((found) -> caches.putIfAbsent(cacheName(found),
							"JCache's @%s on %s sends no evictions, so other instances can keep stale entries. Use Spring's @Cacheable, @CachePut and @CacheEvict instead."
								.formatted(annotation.getSimpleName(),
										ClassUtils.getQualifiedMethodName(found.method()))));
			}
		}
		return caches;
	}

	/**
	 * Return the caches that {@code @CacheResult} fills.
	 */
	static List<String> filled(ConfigurableListableBeanFactory beans) {
		return PRESENT ? new AnnotatedMethods(beans).with(CacheResult.class)
			.stream()
			.map(JCacheAnnotations::cacheName)
			.toList() : List.of();
	}

	/**
	 * One of Spring's annotations on the same method sends the eviction.
	 */
	private static boolean isAlone(AnnotatedMethods.Found<? extends Annotation> found) {
		return Stream
			.ofNullable(new AnnotationCacheOperationSource(false).getCacheOperations(found.method(), found.type()))
			.flatMap(Collection::stream)
			.noneMatch((operation) -> !(operation instanceof CacheableOperation)
					&& operation.getCacheNames().contains(cacheName(found)));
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
