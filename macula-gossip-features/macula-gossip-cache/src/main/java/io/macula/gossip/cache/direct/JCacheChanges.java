package io.macula.gossip.cache.direct;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Objects;

import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;

import io.macula.gossip.cache.eviction.BroadcastCaches;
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
 * @param getOperation the annotation, for which {@link #follow} is true
 * @param getTarget the bean whose method is in progress
 * @param getArgs the arguments of that call
 */
record JCacheChanges(JCacheOperation<?> getOperation, Object getTarget,
		@Nullable Object[] getArgs) implements CacheOperationInvocationContext<JCacheOperation<?>> {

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
	public Method getMethod() {
		return this.getOperation.getMethod();
	}

	void evictEarly(BroadcastCaches caches) {
		try {
			for (Cache cache : this.getOperation.getCacheResolver().resolveCaches(this)) {
				if (CacheDecorators.withoutTransactions(cache) instanceof CacheWrapper wrapper
						&& caches.local().resolved(wrapper.unwrappedCache()).covered()) {
					caches.sender().evictEarly(caches.log().guard(wrapper.unwrappedCache()), key());
				}
			}
		}
		catch (RuntimeException ex) {
			// Spring evaluates it again at the end. A JCache resolver refuses this call,
			// but its caches do not go through Spring's manager, and so send nothing.
			logger.debug("Failed to evict before an event for " + getMethod(), ex);
		}
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read Spring's type annotations
	private @Nullable Object key() {
		if (this.getOperation.getCacheAnnotation() instanceof CacheRemoveAll) {
			return null;
		}
		// The operation's class is not public
		Object generator = new DirectFieldAccessor(this.getOperation).getPropertyValue("keyGenerator");
		return ((KeyGenerator) Objects.requireNonNull(generator)).generate(this.getTarget, getMethod(), this.getArgs);
	}

}
