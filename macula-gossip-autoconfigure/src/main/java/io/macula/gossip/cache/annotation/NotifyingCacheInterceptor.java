package io.macula.gossip.cache.annotation;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.CachedCall;
import io.macula.gossip.cache.eviction.NotifyingCache;
import io.macula.gossip.cache.eviction.PendingChanges;
import io.macula.gossip.cache.eviction.ReactiveEvictions;
import io.macula.gossip.reactive.ReactiveMethod;
import io.macula.gossip.reactive.ReactiveTransactions;
import io.macula.gossip.support.OptionalClass;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.MethodClassKey;

/**
 * Replaces Spring's cache interceptor to notify the other instances. Only here can a
 * {@code @CachePut} be distinguished from a {@code @Cacheable} fill.
 */
public final class NotifyingCacheInterceptor extends CacheInterceptor implements PendingChanges {

	private static final boolean TRANSACTIONS = OptionalClass.TRANSACTIONS.isPresent();

	private final Supplier<Optional<BroadcastCaches>> caches;

	/**
	 * Hands a reactive call's evictions to {@link #getCaches}, which Spring calls for all
	 * operations before it invokes the method.
	 */
	private final ThreadLocal<@Nullable ReactiveEvictions> reactiveCall = new ThreadLocal<>();

	private final Map<MethodClassKey, Boolean> reactiveWrites = new ConcurrentHashMap<>();

	private final Map<Method, Boolean> reactiveMethods = new ConcurrentHashMap<>();

	private final Map<CacheOperation, OperationCaches> operations = new ConcurrentHashMap<>();

	public NotifyingCacheInterceptor(CacheInterceptor original, BeanFactory beanFactory,
			Supplier<Optional<BroadcastCaches>> caches) {
		this.caches = caches;
		configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
		setCacheOperationSource(original.getCacheOperationSource());
		setBeanFactory(beanFactory);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		if (!TRANSACTIONS || !isReactiveWrite(invocation)) {
			return super.invoke(invocation);
		}
		ReactiveEvictions evictions = new ReactiveEvictions();
		Object result = null;
		this.reactiveCall.set(evictions);
		try {
			result = super.invoke(invocation);
		}
		finally {
			this.reactiveCall.remove();
			if (result == null) {
				evictions.subscribed().run();
			}
		}
		return (result != null) ? ReactiveTransactions.follow(result, evictions::subscribed, evictions::sendEarly,
				() -> evictEarly(Objects.requireNonNull(invocation.getThis()), invocation.getMethod(),
						invocation.getArguments()))
				: null;
	}

	private boolean isReactiveWrite(MethodInvocation invocation) {
		Method method = invocation.getMethod();
		Boolean reactive = this.reactiveMethods.get(method);
		if (reactive == null) {
			reactive = ReactiveMethod.of(method).isPresent();
			this.reactiveMethods.put(method, reactive);
		}
		if (!reactive) {
			return false;
		}
		Class<?> type = AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis()));
		return this.reactiveWrites.computeIfAbsent(new MethodClassKey(method, type),
				(key) -> Stream
					.ofNullable(Objects.requireNonNull(getCacheOperationSource()).getCacheOperations(method, type))
					.flatMap(Collection::stream)
					.anyMatch((operation) -> !(operation instanceof CacheableOperation)));
	}

	@Override
	@SuppressWarnings("NullAway") // JDK 17 does not read Spring's type annotations
	protected @Nullable Object execute(CacheOperationInvoker invoker, Object target, Method method,
			@Nullable Object[] arguments) {
		CachedCall call = new CachedCall(invoker, this, target, method, arguments);
		try {
			return super.execute(call, target, method, arguments);
		}
		finally {
			call.ended();
		}
	}

	@Override
	public void evictEarly(Object target, Method method, @Nullable Object[] arguments) {
		BroadcastCaches caches = this.caches.get().orElse(null);
		for (CacheOperation change : pendingChanges(target, method)) {
			if (caches != null && !needsResult(change)) {
				try {
					new EarlyEviction(
							getCacheOperationMetadata(change, method, AopProxyUtils.ultimateTargetClass(target)),
							arguments, target)
						.run(caches);
				}
				catch (RuntimeException ex) {
					// Spring evaluates it again at the end, when the arguments may be
					// complete
					this.logger.debug("Failed to evict before an event for " + method, ex);
				}
			}
		}
	}

	@Override
	public boolean evictsByResult(Object target, Method method) {
		return pendingChanges(target, method).stream().anyMatch(NotifyingCacheInterceptor::needsResult);
	}

	private List<CacheOperation> pendingChanges(Object target, Method method) {
		return Stream
			.ofNullable(Objects.requireNonNull(getCacheOperationSource())
				.getCacheOperations(method, AopProxyUtils.ultimateTargetClass(target)))
			.flatMap(Collection::stream)
			.filter((operation) -> operation instanceof CachePutOperation
					|| (operation instanceof CacheEvictOperation evict && !evict.isBeforeInvocation()))
			.toList();
	}

	private static boolean needsResult(CacheOperation operation) {
		return operation.getKey().contains("#result") || operation.getCondition().contains("#result");
	}

	@Override
	protected @Nullable Object invokeOperation(CacheOperationInvoker invoker) {
		this.reactiveCall.remove();
		return super.invokeOperation(invoker);
	}

	@Override
	protected Collection<? extends Cache> getCaches(CacheOperationInvocationContext<CacheOperation> context,
			CacheResolver resolver) {
		CacheOperation operation = context.getOperation();
		OperationCaches known = this.operations.get(operation);
		if (known == null) {
			// Absent if the application has its own ClusterCaches bean
			BroadcastCaches caches = this.caches.get().orElse(null);
			if (caches == null) {
				return super.getCaches(context, resolver);
			}
			known = this.operations.computeIfAbsent(operation, (key) -> new OperationCaches(key, caches));
		}
		return known.viewsOf(super.getCaches(context, known.withoutWrappers(resolver)),
				(operation instanceof CacheableOperation) ? null : this.reactiveCall.get());
	}

	/**
	 * Gives access to Spring's evaluation of an operation.
	 */
	private final class EarlyEviction extends CacheOperationContext {

		@SuppressWarnings("NullAway") // JDK 17 does not read Spring's type annotations
		EarlyEviction(CacheOperationMetadata metadata, @Nullable Object[] arguments, Object target) {
			super(metadata, arguments, target);
		}

		void run(BroadcastCaches caches) {
			if (isConditionPassing(null)) {
				boolean all = getOperation() instanceof CacheEvictOperation evict && evict.isCacheWide();
				Object key = all ? null : Objects.requireNonNull(generateKey(null));
				for (Cache cache : getCaches()) {
					if (cache instanceof NotifyingCache covered) {
						caches.evictEarly(covered.target(), key);
					}
				}
			}
		}

	}

}
