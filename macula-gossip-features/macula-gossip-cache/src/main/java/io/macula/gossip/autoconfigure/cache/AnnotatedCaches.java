package io.macula.gossip.autoconfigure.cache;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.macula.gossip.autoconfigure.scan.ApplicationMethods;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;

/**
 * Finds the caches that the annotations of Spring and JCache name.
 */
final class AnnotatedCaches {

	private AnnotatedCaches() {
	}

	static Set<String> names(ConfigurableListableBeanFactory beans) {
		return names(beans, JCacheAnnotations.names(beans), CacheOperation.class);
	}

	/**
	 * Return the names of the caches that a method reloads after a miss.
	 */
	static Set<String> read(ConfigurableListableBeanFactory beans) {
		return names(beans, JCacheAnnotations.read(beans), CacheableOperation.class);
	}

	private static Set<String> names(ConfigurableListableBeanFactory beans, List<String> ofJCache,
			Class<? extends CacheOperation> kind) {
		Set<String> names = new TreeSet<>(ofJCache);
		beans.getBeanProvider(CacheOperationSource.class)
			.forEach((source) -> ApplicationMethods.forEach(beans,
					(type, method) -> Stream.ofNullable(source.getCacheOperations(method, type))
						.flatMap(Collection::stream)
						.filter(kind::isInstance)
						.forEach((operation) -> names.addAll(operation.getCacheNames()))));
		return names;
	}

}
