package io.macula.gossip.cache.direct;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Supplier;

import javax.cache.annotation.CachePut;

import io.macula.gossip.broadcast.Transactions;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.CachedCall;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.jcache.interceptor.JCacheInterceptor;
import org.springframework.cache.jcache.interceptor.JCacheOperation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Marks the puts of JCache's {@code @CachePut}, which are changes and not fills.
 */
public final class JCachePuts {

	private static final ThreadLocal<@Nullable Boolean> inProgress = new ThreadLocal<>();

	private JCachePuts() {
	}

	static boolean isInProgress() {
		return Boolean.TRUE.equals(inProgress.get());
	}

	/**
	 * Replace Spring's interceptor for JCache's annotations.
	 * @param bean any bean
	 * @param caches returns what sends the evictions
	 * @return the replacement, or the bean if it is another
	 */
	public static Object replaceInterceptor(Object bean, Supplier<Optional<BroadcastCaches>> caches) {
		// By name, because its library is optional
		return bean.getClass().getName().equals("org.springframework.cache.jcache.interceptor.JCacheInterceptor")
				? Interceptor.copyOf(bean, caches) : bean;
	}

	private static @Nullable Object marked(boolean put, Supplier<@Nullable Object> action) {
		Boolean outer = inProgress.get();
		inProgress.set(put);
		try {
			return action.get();
		}
		finally {
			inProgress.set(outer);
		}
	}

	@SuppressWarnings("serial")
	private static final class Interceptor extends JCacheInterceptor {

		private final Supplier<Optional<BroadcastCaches>> caches;

		private Interceptor(JCacheInterceptor original, Supplier<Optional<BroadcastCaches>> caches) {
			super(original::getErrorHandler);
			this.caches = caches;
			setCacheOperationSource(original.getCacheOperationSource());
			afterPropertiesSet();
		}

		static Object copyOf(Object original, Supplier<Optional<BroadcastCaches>> caches) {
			return new Interceptor((JCacheInterceptor) original, caches);
		}

		@Override
		@SuppressWarnings("NullAway") // JDK 17 does not read Spring's type annotations
		protected @Nullable Object execute(CacheOperationInvoker invoker, Object target, Method method,
				@Nullable Object[] arguments) {
			JCacheOperation<?> operation = getCacheOperationSource().getCacheOperation(method,
					AopProxyUtils.ultimateTargetClass(target));
			boolean put = operation != null && operation.getCacheAnnotation() instanceof CachePut;
			if (put && Transactions.isActive()) {
				Commit.mark();
			}
			CacheOperationInvoker call = (operation != null && JCacheChanges.follow(operation.getCacheAnnotation()))
					? new CachedCall(invoker, new JCacheChanges(operation, this.caches), target, method, arguments)
					: invoker;
			return marked(put, () -> super.execute(call, target, method, arguments));
		}

		@Override
		protected @Nullable Object invokeOperation(CacheOperationInvoker invoker) {
			return marked(false, invoker::invoke);
		}

	}

	/**
	 * A transaction-aware manager puts after the commit. The transaction's fills then
	 * count as changes too, which is safe.
	 */
	private record Commit() implements TransactionSynchronization {

		static void mark() {
			if (TransactionSynchronizationManager.isSynchronizationActive()) {
				TransactionSynchronizationManager.registerSynchronization(new Commit());
			}
		}

		@Override
		public int getOrder() {
			return LOWEST_PRECEDENCE - 1;
		}

		@Override
		public void afterCommit() {
			inProgress.set(true);
		}

		@Override
		public void afterCompletion(int status) {
			inProgress.remove();
		}

	}

}
