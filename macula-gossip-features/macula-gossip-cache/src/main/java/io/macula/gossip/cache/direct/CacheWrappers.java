package io.macula.gossip.cache.direct;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.macula.gossip.cache.store.CacheWrapper;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates each kind of {@link CacheWrapper}.
 */
final class CacheWrappers {

	private CacheWrappers() {
	}

	/**
	 * Wrap a cache. If its class cannot be proxied, the wrapper has only its supertypes.
	 * @param views returns the view of a cache that takes the wrapper's calls
	 * @throws AopConfigException if no proxy can be created
	 */
	static Cache wrap(Cache cache, UnaryOperator<Cache> views) {
		// By name, because their libraries are optional
		return switch (classToWrap(cache).getName()) {
			case "org.springframework.cache.concurrent.ConcurrentMapCache" ->
				new ConcurrentMapCacheWrapper((ConcurrentMapCache) cache, views.apply(cache));
			case "org.springframework.cache.caffeine.CaffeineCache" ->
				CaffeineCacheWrapper.of(cache, views.apply(cache));
			case "org.springframework.cache.jcache.JCacheCache" -> JCacheCacheWrapper.of(cache, views.apply(cache));
			default -> proxy(cache, views.apply(cache));
		};
	}

	/**
	 * A subclass of one of Spring's caches inherits its final methods. It gets the same
	 * wrapper, unless it adds an interface.
	 */
	private static Class<?> classToWrap(Cache cache) {
		Set<Class<?>> interfaces = ClassUtils.getAllInterfacesAsSet(cache);
		return ClassProxies.hierarchyOf(cache.getClass())
			.filter((type) -> type.getName().startsWith("org.springframework.")
					&& ClassUtils.getAllInterfacesForClassAsSet(type).containsAll(interfaces))
			.findFirst()
			.orElse(cache.getClass());
	}

	private static Cache proxy(Cache cache, Cache view) {
		ProxyFactory factory = ClassProxies.factoryFor(cache);
		factory.addInterface(CacheWrapper.class);
		factory.addAdvice((MethodInterceptor) (call) -> {
			Method method = call.getMethod();
			if (method.getDeclaringClass() == CacheWrapper.class) {
				return cache;
			}
			Method standard = ReflectionUtils.findMethod(Cache.class, method.getName(), method.getParameterTypes());
			return (standard != null) ? AopUtils.invokeJoinpointUsingReflection(view, standard, call.getArguments())
					: call.proceed();
		});
		return (Cache) factory.getProxy(cache.getClass().getClassLoader());
	}

}
