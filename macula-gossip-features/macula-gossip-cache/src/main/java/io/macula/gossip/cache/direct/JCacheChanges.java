package io.macula.gossip.cache.direct;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.PendingChanges;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.CacheWrapper;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.cache.jcache.interceptor.JCacheOperation;

/**
 * Makes the eviction of a JCache annotation ahead of time, when its method publishes an
 * event that must not overtake it.
 *
 * @param operation the annotation, for which {@link #follow} is true
 * @param caches absent if the application has its own {@link ClusterCaches} bean
 */
record JCacheChanges(JCacheOperation<?> operation,
		Supplier<Optional<BroadcastCaches>> caches) implements PendingChanges {

	private static final Log logger = LogFactory.getLog(JCacheChanges.class);

	/**
	 * Return whether an annotation changes its cache after the method.
	 */
	static boolean follow(Annotation annotation) {
		return (annotation instanceof CachePut put && put.afterInvocation())
				|| (annotation instanceof CacheRemove remove && remove.afterInvocation())
				|| (annotation instanceof CacheRemoveAll all && all.afterInvocation());
	}

	@Override
	public void evictEarly(Object target, Method method, @Nullable Object[] arguments) {
		BroadcastCaches caches = this.caches.get().orElse(null);
		try {
			for (Cache cache : this.operation.getCacheResolver()
				.resolveCaches(new Invocation(this.operation, target, arguments))) {
				if (caches != null && CacheDecorators.withoutTransactions(cache) instanceof CacheWrapper wrapper
						&& caches.local().resolved(wrapper.unwrappedCache()).covered()) {
					caches.sender().evictEarly(caches.log().guard(wrapper.unwrappedCache()), key(target, arguments));
				}
			}
		}
		catch (RuntimeException ex) {
			// Spring evaluates it again at the end. A JCache resolver refuses this
			// context,
			// but its caches do not go through Spring's manager, and so send nothing.
			logger.debug("Failed to evict before an event for " + method, ex);
		}
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read Spring's type annotations
	private @Nullable Object key(Object target, @Nullable Object[] arguments) {
		if (this.operation.getCacheAnnotation() instanceof CacheRemoveAll) {
			return null;
		}
		// The operation's class is not public
		Object generator = new DirectFieldAccessor(this.operation).getPropertyValue("keyGenerator");
		return ((KeyGenerator) Objects.requireNonNull(generator)).generate(target, this.operation.getMethod(),
				arguments);
	}

	@Override
	public boolean evictsByResult(Object target, Method method) {
		return false;
	}

	private record Invocation(JCacheOperation<?> getOperation, Object getTarget,
			@Nullable Object[] getArgs) implements CacheOperationInvocationContext<JCacheOperation<?>> {

		@Override
		public Method getMethod() {
			return this.getOperation.getMethod();
		}

	}

}
