package io.macula.gossip.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.Internal;
import io.macula.gossip.reactive.ReactiveMethod;
import io.macula.gossip.reactive.ReactiveTransactions;
import io.macula.gossip.support.OptionalClass;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.MethodClassKey;

/**
 * Replaces Spring's cache interceptor to notify the other instances. Only here can a
 * {@code @CachePut} be distinguished from a {@code @Cacheable} fill.
 */
@Internal
public final class NotifyingCacheInterceptor extends CacheInterceptor {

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
		return (result != null) ? ReactiveTransactions.follow(result, evictions::subscribed, evictions::sendEarly)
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

}
