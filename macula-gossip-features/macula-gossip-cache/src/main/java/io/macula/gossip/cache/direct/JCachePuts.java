package io.macula.gossip.cache.direct;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Supplier;

import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheResult;

import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.CachedCall;
import io.macula.gossip.cache.marks.ValueOrigin;
import io.macula.gossip.feature.OptionalClass;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.jcache.interceptor.JCacheInterceptor;
import org.springframework.cache.jcache.interceptor.JCacheOperation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Flags the puts of JCache's {@code @CachePut}, and of a {@code @CacheResult} with
 * {@code skipGet}, so that {@link DirectCache} treats them as changes and not as fills.
 * It replaces Spring's JCache interceptor for that.
 */
public final class JCachePuts {

	private static final boolean TRANSACTIONS = OptionalClass.TRANSACTIONS.isPresent();

	private static final ThreadLocal<@Nullable ValueOrigin> inProgress = new ThreadLocal<>();

	private JCachePuts() {
	}

	/**
	 * Return when the call began whose put this thread is making, if that is a change.
	 */
	static @Nullable ValueOrigin changeInProgress() {
		return inProgress.get();
	}

	/**
	 * Replace Spring's interceptor for JCache's annotations.
	 * @param bean any bean
	 * @param caches returns what sends the evictions, which is absent if the application
	 * has its own {@code ClusterCaches} bean
	 * @return the replacement, or the bean if it is another
	 */
	public static Object replaceInterceptor(Object bean, Supplier<Optional<BroadcastCaches>> caches) {
		// By name, because its library is optional
		return bean.getClass().getName().equals("org.springframework.cache.jcache.interceptor.JCacheInterceptor")
				? Interceptor.copyOf(bean, caches) : bean;
	}

	private static @Nullable Object marked(@Nullable ValueOrigin put, Supplier<@Nullable Object> action) {
		ValueOrigin outer = inProgress.get();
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
			ValueOrigin put = (operation != null && isChange(operation.getCacheAnnotation()))
					? this.caches.get().map((caches) -> ValueOrigin.ofThisThread(caches.log().position())).orElse(null)
					: null;
			if (put != null && TRANSACTIONS) {
				Commit.mark(put);
			}
			CacheOperationInvoker call = (operation != null && JCacheChanges.follow(operation.getCacheAnnotation()))
					? withEarlyEviction(invoker, new JCacheChanges(operation, target, arguments)) : invoker;
			return marked(put, () -> super.execute(call, target, method, arguments));
		}

		private CachedCall withEarlyEviction(CacheOperationInvoker invoker, JCacheChanges changes) {
			return new CachedCall(invoker, () -> this.caches.get().ifPresent(changes::evictEarly), false);
		}

		@Override
		protected @Nullable Object invokeOperation(CacheOperationInvoker invoker) {
			return marked(null, invoker::invoke);
		}

		private static boolean isChange(Annotation annotation) {
			return annotation instanceof CachePut || (annotation instanceof CacheResult result && result.skipGet());
		}

	}

	/**
	 * A transaction-aware manager puts after the commit, also if no transaction has
	 * begun, as under {@code PROPAGATION_SUPPORTS}. The fills then count as changes too,
	 * which is safe.
	 */
	private record Commit(ValueOrigin origin) implements TransactionSynchronization {

		static void mark(ValueOrigin origin) {
			if (TransactionSynchronizationManager.isSynchronizationActive()) {
				TransactionSynchronizationManager.registerSynchronization(new Commit(origin));
			}
		}

		@Override
		public int getOrder() {
			return LOWEST_PRECEDENCE - 1;
		}

		@Override
		public void afterCommit() {
			if (inProgress.get() == null) {
				inProgress.set(this.origin);
			}
		}

		@Override
		public void afterCompletion(int status) {
			inProgress.remove();
		}

	}

}
