package io.macula.gossip.autoconfigure.cache;

import java.util.Optional;

import io.macula.gossip.cache.BroadcastCaches;
import io.macula.gossip.cache.NotifyingCacheInterceptor;
import org.apache.commons.logging.Log;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces the interceptor of {@code @EnableCaching} with a
 * {@link NotifyingCacheInterceptor}.
 */
final class CacheInterceptorReplacer implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

	private final Log logger;

	private final BeanFactory beans;

	CacheInterceptorReplacer(BeanFactory beans, Log logger) {
		this.logger = logger;
		this.beans = beans;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean.getClass() != CacheInterceptor.class) {
			return bean;
		}

		return new NotifyingCacheInterceptor((CacheInterceptor) bean, this.beans, SingletonSupplier
			.of(() -> Optional.ofNullable(this.beans.getBeanProvider(BroadcastCaches.class).getIfAvailable())));
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.beans.getBeanProvider(CacheInterceptor.class)
			.stream()
			.noneMatch(NotifyingCacheInterceptor.class::isInstance)) {
			this.logger.warn(
					"macula.gossip.cache.names is set, but @CacheEvict and @CachePut will not reach other instances. Add @EnableCaching in its default proxy mode, or call ClusterCaches.");
		}
	}

	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE;
	}

}
