package io.macula.gossip.support.context;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.util.ClassUtils;

/**
 * The classes that show whether an application has an optional library. A native image
 * finds a class by name only if it has a hint, so every such look-up is here.
 */
public enum OptionalClass {

	TRANSACTIONS("org.springframework.transaction.support.TransactionSynchronizationManager"),

	REACTOR("reactor.core.publisher.Mono"),

	COROUTINES("kotlinx.coroutines.reactor.MonoKt"),

	SPRING_DATA("org.springframework.data.domain.PageRequest"),

	HIBERNATE("org.hibernate.engine.spi.SessionFactoryImplementor"),

	CONTEXT_SUPPORT("org.springframework.cache.transaction.TransactionAwareCacheDecorator"),

	CAFFEINE("com.github.benmanes.caffeine.cache.Cache"),

	JCACHE("javax.cache.Cache"),

	CACHE2K("org.cache2k.Cache"),

	TERRACOTTA("org.ehcache.clustered.client.config.ClusteredResourceType"),

	CONSUL("org.springframework.cloud.consul.discovery.ConsulDiscoveryProperties"),

	GATEWAY_DEFINITION_LOCATOR("org.springframework.cloud.gateway.route.RouteDefinitionLocator"),

	GATEWAY_ROUTE_LOCATOR("org.springframework.cloud.gateway.route.RouteLocator"),

	ENVIRONMENT_CHANGE("org.springframework.cloud.context.environment.EnvironmentChangeEvent"),

	SERVER_SSL("org.springframework.boot.web.server.Ssl"),

	MOCKITO("org.mockito.Mockito"),

	SPRING_BOOT_3_5("org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty");

	private final String className;

	OptionalClass(String className) {
		this.className = className;
	}

	public String className() {
		return this.className;
	}

	public boolean isPresent() {
		return isPresent(OptionalClass.class.getClassLoader());
	}

	public boolean isPresent(@Nullable ClassLoader loader) {
		return ClassUtils.isPresent(this.className, loader);
	}

	/**
	 * Return the class, or {@code null} if it is absent.
	 */
	public @Nullable Class<?> load(@Nullable ClassLoader loader) {
		return isPresent(loader) ? ClassUtils.resolveClassName(this.className, loader) : null;
	}

	public static void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
		for (OptionalClass optional : values()) {
			hints.reflection().registerTypeIfPresent(loader, optional.className);
		}
	}

}
