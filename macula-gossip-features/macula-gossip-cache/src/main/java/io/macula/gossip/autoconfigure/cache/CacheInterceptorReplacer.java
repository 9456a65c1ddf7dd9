package io.macula.gossip.autoconfigure.cache;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.autoconfigure.scan.ApplicationMethods;
import io.macula.gossip.cache.annotation.NotifyingCacheInterceptor;
import io.macula.gossip.cache.direct.JCachePuts;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.feature.MethodAnnotations;
import org.apache.commons.logging.Log;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces the interceptor of {@code @EnableCaching} with a
 * {@link NotifyingCacheInterceptor}.
 */
final class CacheInterceptorReplacer implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

	private final Log logger;

	private final ListableBeanFactory beans;

	private final Supplier<Optional<BroadcastCaches>> caches;

	CacheInterceptorReplacer(ListableBeanFactory beans, Log logger) {
		this.logger = logger;
		this.beans = beans;
		this.caches = SingletonSupplier
			.of(() -> Optional.ofNullable(beans.getBeanProvider(BroadcastCaches.class).getIfAvailable()));
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		return (bean.getClass() == CacheInterceptor.class)
				? new NotifyingCacheInterceptor((CacheInterceptor) bean, this.beans, this.caches)
				: JCachePuts.replaceInterceptor(bean, this.caches);
	}

	@Override
	public void afterSingletonsInstantiated() {
		Advisory.check("the cache annotations", this::warnIfNotIntercepted);
	}

	private void warnIfNotIntercepted() {
		if (this.beans.getBeanProvider(CacheInterceptor.class)
			.stream()
			.noneMatch(NotifyingCacheInterceptor.class::isInstance) && hasAnnotations()) {
			this.logger.warn(
					"macula.gossip.cache.names is set, but @CacheEvict and @CachePut will not reach other instances. Add @EnableCaching in its default proxy mode, or call ClusterCaches.");
		}
	}

	private boolean hasAnnotations() {
		Set<Class<?>> types = new HashSet<>();
		ApplicationMethods.forEach(this.beans, (type, method) -> types.add(type));
		return Stream.of(Cacheable.class, CacheEvict.class, CachePut.class, Caching.class)
			.anyMatch((annotation) -> types.stream()
				.anyMatch((type) -> MethodAnnotations.isPresent(type, annotation)
						|| AnnotatedElementUtils.hasAnnotation(type, annotation)));
	}

	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE;
	}

}
