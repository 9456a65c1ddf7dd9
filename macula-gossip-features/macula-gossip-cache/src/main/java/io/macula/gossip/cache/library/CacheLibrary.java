package io.macula.gossip.cache.library;

import io.macula.gossip.feature.NamedClass;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/**
 * The optional libraries that the caches know.
 */
public enum CacheLibrary implements NamedClass {

	SPRING_DATA("org.springframework.data.domain.PageRequest"),

	HIBERNATE("org.hibernate.engine.spi.SessionFactoryImplementor"),

	CONTEXT_SUPPORT("org.springframework.cache.transaction.TransactionAwareCacheDecorator"),

	CAFFEINE("com.github.benmanes.caffeine.cache.Cache"),

	JCACHE("javax.cache.Cache"),

	CACHE2K("org.cache2k.Cache"),

	TERRACOTTA("org.ehcache.clustered.client.config.ClusteredResourceType"),

	MOCKITO("org.mockito.Mockito");

	private final String className;

	CacheLibrary(String className) {
		this.className = className;
	}

	@Override
	public String className() {
		return this.className;
	}

	static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			NamedClass.registerHints(values(), hints, loader);
		}

	}

}
