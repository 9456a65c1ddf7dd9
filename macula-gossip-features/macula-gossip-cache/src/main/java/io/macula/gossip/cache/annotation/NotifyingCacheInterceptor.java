package io.macula.gossip.cache.annotation;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.macula.gossip.cache.annotation.CachedMethods.CachedMethod;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.CachedCall;
import io.macula.gossip.cache.eviction.ReactiveEvictions;
import io.macula.gossip.cache.marks.ReactiveStarts;
import io.macula.gossip.reactive.ReactiveTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;

/**
 * Replaces Spring's cache interceptor to notify the other instances. Only here can a
 * {@code @CachePut} be distinguished from a {@code @Cacheable} fill.
 */
public final class NotifyingCacheInterceptor extends CacheInterceptor {

	private final Supplier<Optional<BroadcastCaches>> caches;

	/**
	 * Hands a reactive call's evictions to {@link #getCaches}, which Spring calls for all
	 * operations before it invokes the method.
	 */
	private final ThreadLocal<@Nullable ReactiveEvictions> reactiveCall = new ThreadLocal<>();

	private final CachedMethods methods;

	/** Faster than the look-up of Spring, which creates two key objects. */
	private final Map<CacheOperation, KnownMetadata> metadata = new ConcurrentHashMap<>();

	private final Map<CacheOperation, OperationCaches> operations = new ConcurrentHashMap<>();

	public NotifyingCacheInterceptor(CacheInterceptor original, BeanFactory beanFactory,
			Supplier<Optional<BroadcastCaches>> caches) {
		this.caches = caches;
		configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
		this.methods = new CachedMethods(Objects.requireNonNull(original.getCacheOperationSource()));
		super.setCacheOperationSource(this.methods);
		setBeanFactory(beanFactory);
	}

	@Override
	protected @Nullable Object execute(CacheOperationInvoker invoker, Object target, Method method,
			@Nullable Object[] arguments) {
		CachedMethod cached = describe(target, method);
		BroadcastCaches caches = cached.reactiveRead() ? this.caches.get().orElse(null) : null;
		if (caches == null) {
			return dispatch(cached, invoker, target, method, arguments);
		}
		ReactiveStarts starts = caches.log().transactions().reactive();
		return starts.call(() -> dispatch(cached, invoker, target, method, arguments), !cached.reactiveWrite());
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read Spring's type annotations
	private @Nullable Object dispatch(CachedMethod cached, CacheOperationInvoker invoker, Object target, Method method,
			@Nullable Object[] arguments) {
		if (cached.pendingChanges().isEmpty() && !cached.reactiveWrite()) {
			return super.execute(invoker, target, method, arguments);
		}
		Runnable earlyEviction = () -> evictEarly(target, method, arguments);
		CachedCall call = new CachedCall(invoker, earlyEviction, cached.evictsByResult());
		try {
			return cached.reactiveWrite()
					? executeReactive(() -> super.execute(call, target, method, arguments), earlyEviction)
					: super.execute(call, target, method, arguments);
		}
		finally {
			call.ended();
		}
	}

	private @Nullable Object executeReactive(Supplier<@Nullable Object> call, Runnable earlyEviction) {
		ReactiveEvictions evictions = new ReactiveEvictions();
		Object result = null;
		this.reactiveCall.set(evictions);
		try {
			result = call.get();
		}
		finally {
			this.reactiveCall.remove();
			if (result == null) {
				evictions.subscribed().run();
			}
		}
		return (result != null)
				? ReactiveTransactions.follow(result, evictions::subscribed, evictions::sendEarly, earlyEviction)
				: null;
	}

	private CachedMethod describe(Object target, Method method) {
		return this.methods.of(method, AopProxyUtils.ultimateTargetClass(target));
	}

	private void evictEarly(Object target, Method method, @Nullable Object[] arguments) {
		for (CacheOperation change : describe(target, method).pendingChanges()) {
			if (!CachedMethods.needsResult(change)) {
				try {
					new EarlyEviction(
							getCacheOperationMetadata(change, method, AopProxyUtils.ultimateTargetClass(target)),
							arguments, target)
						.run();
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
	protected @Nullable Object invokeOperation(CacheOperationInvoker invoker) {
		this.reactiveCall.remove();
		ReactiveStarts.endOfReads();
		return super.invokeOperation(invoker);
	}

	@Override
	protected CacheOperationMetadata getCacheOperationMetadata(CacheOperation operation, Method method, Class<?> type) {
		KnownMetadata known = this.metadata.get(operation);
		if (known == null || known.method() != method || known.type() != type) {
			CacheOperationMetadata found = super.getCacheOperationMetadata(operation, method, type);
			this.metadata.putIfAbsent(operation, new KnownMetadata(method, type, found));
			return found;
		}
		return known.metadata();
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
		ReactiveEvictions reactive = (operation instanceof CacheableOperation) ? null : this.reactiveCall.get();
		Cache same = known.viewIfUnchanged(resolver, reactive);
		return (same != null) ? List.of(same)
				: known.viewsOf(super.getCaches(context, known.withoutWrappers(resolver)), reactive);
	}

	private record KnownMetadata(Method method, Class<?> type, CacheOperationMetadata metadata) {
	}

	/**
	 * Gives access to Spring's evaluation of an operation.
	 */
	private final class EarlyEviction extends CacheOperationContext {

		@SuppressWarnings("NullAway") // JDK 17 does not read Spring's type annotations
		EarlyEviction(CacheOperationMetadata metadata, @Nullable Object[] arguments, Object target) {
			super(metadata, arguments, target);
		}

		void run() {
			if (isConditionPassing(null)) {
				boolean all = getOperation() instanceof CacheEvictOperation evict && evict.isCacheWide();
				Object key = all ? null : Objects.requireNonNull(generateKey(null));
				for (Cache cache : getCaches()) {
					if (cache instanceof NotifyingCache covered) {
						covered.evictEarly(key);
					}
				}
			}
		}

	}

}
