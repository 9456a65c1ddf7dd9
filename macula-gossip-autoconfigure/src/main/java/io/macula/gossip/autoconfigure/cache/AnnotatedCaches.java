package io.macula.gossip.autoconfigure.cache;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.macula.gossip.autoconfigure.scan.ApplicationMethods;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheOperationSource;

/**
 * Finds the caches that the annotations of Spring and JCache name.
 */
final class AnnotatedCaches {

	private AnnotatedCaches() {
	}

	static Set<String> names(ConfigurableListableBeanFactory beans) {
		Set<String> names = new TreeSet<>(JCacheAnnotations.names(beans));
		beans.getBeanProvider(CacheOperationSource.class)
			.forEach((source) -> ApplicationMethods.forEach(beans,
					(type, method) -> Stream.ofNullable(source.getCacheOperations(method, type))
						.flatMap(Collection::stream)
						.forEach((operation) -> names.addAll(operation.getCacheNames()))));
		return names;
	}

}
