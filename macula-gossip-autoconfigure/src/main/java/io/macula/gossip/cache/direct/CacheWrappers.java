package io.macula.gossip.cache.direct;

import java.lang.reflect.Method;
import java.util.function.UnaryOperator;

import io.macula.gossip.cache.store.CacheWrapper;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.util.ReflectionUtils;

/**
 * Creates each kind of {@link CacheWrapper}.
 */
final class CacheWrappers {

	private CacheWrappers() {
	}

	/**
	 * Wrap a cache.
	 * @param views returns the view of a cache that takes the wrapper's calls
	 * @throws AopConfigException if the cache's class cannot be wrapped
	 */
	static Cache wrap(Cache cache, UnaryOperator<Cache> views) {
		// By name, because their libraries are optional
		return switch (cache.getClass().getName()) {
			case "org.springframework.cache.concurrent.ConcurrentMapCache" ->
				new ConcurrentMapCacheWrapper((ConcurrentMapCache) cache, views.apply(cache));
			case "org.springframework.cache.caffeine.CaffeineCache" ->
				CaffeineCacheWrapper.of(cache, views.apply(cache));
			case "org.springframework.cache.jcache.JCacheCache" -> JCacheCacheWrapper.of(cache, views.apply(cache));
			default -> proxy(cache, views.apply(cache));
		};
	}

	private static Cache proxy(Cache cache, Cache view) {
		ClassProxies.check(cache.getClass());
		ProxyFactory factory = new ProxyFactory(cache);
		factory.setProxyTargetClass(true);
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
