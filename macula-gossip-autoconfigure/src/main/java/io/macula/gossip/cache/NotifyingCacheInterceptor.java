package io.macula.gossip.cache;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

import io.macula.gossip.Internal;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;

/**
 * Replaces Spring's cache interceptor to notify the other instances. Only here can a
 * {@code @CachePut} be distinguished from a {@code @Cacheable} fill, and the cache
 * managers stay as they are.
 */
@Internal
public final class NotifyingCacheInterceptor extends CacheInterceptor {

	private final Supplier<Optional<BroadcastCaches>> caches;

	public NotifyingCacheInterceptor(CacheInterceptor original, BeanFactory beanFactory,
			Supplier<Optional<BroadcastCaches>> caches) {
		this.caches = caches;
		configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
		setCacheOperationSource(original.getCacheOperationSource());
		setBeanFactory(beanFactory);
	}

	@Override
	protected Collection<? extends Cache> getCaches(CacheOperationInvocationContext<CacheOperation> context,
			CacheResolver resolver) {
		boolean changes = !(context.getOperation() instanceof CacheableOperation);
		Collection<? extends Cache> resolved = super.getCaches(context, resolver);
		// Absent if a test has replaced the ClusterCaches bean
		BroadcastCaches caches = this.caches.get().orElse(null);
		return (caches != null) ? resolved.stream().map((cache) -> caches.resolve(cache, changes)).toList() : resolved;
	}

}
