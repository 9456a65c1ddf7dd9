package io.macula.gossip.cache.annotation;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.feature.OptionalClass;
import io.macula.gossip.reactive.ReactiveMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.AbstractFallbackCacheOperationSource;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.util.ObjectUtils;

/**
 * Caches each method's cache operations, and what the interceptor derives from them.
 * Unlike Spring's look-up, this one allocates no key object, which offsets the extra
 * checks on a cache hit. Thread-safe.
 */
final class CachedMethods implements CacheOperationSource {

	private static final boolean TRANSACTIONS = OptionalClass.TRANSACTIONS.isPresent();

	private final CacheOperationSource source;

	/** For each class that has the method. */
	private final Map<Method, CachedMethod[]> methods = new ConcurrentHashMap<>();

	CachedMethods(CacheOperationSource source) {
		this.source = source;
	}

	@Override
	public boolean isCandidateClass(Class<?> type) {
		return this.source.isCandidateClass(type);
	}

	@Override
	public @Nullable Collection<CacheOperation> getCacheOperations(Method method, @Nullable Class<?> type) {
		return of(method, type).operations();
	}

	CachedMethod of(Method method, @Nullable Class<?> type) {
		CachedMethod[] known = this.methods.get(method);
		for (int i = 0; known != null && i < known.length; i++) {
			if (known[i].type() == type) {
				return known[i];
			}
		}
		CachedMethod described = describe(method, type);
		// Another source can answer differently each time
		if (this.source instanceof AbstractFallbackCacheOperationSource) {
			this.methods.merge(method, new CachedMethod[] { described },
					(before, one) -> ObjectUtils.addObjectToArray(before, described));
		}
		return described;
	}

	private CachedMethod describe(Method method, @Nullable Class<?> type) {
		Collection<CacheOperation> operations = this.source.getCacheOperations(method, type);
		Collection<CacheOperation> all = (operations != null) ? operations : List.of();
		long reads = all.stream().filter(CacheableOperation.class::isInstance).count();
		boolean reactive = !all.isEmpty() && TRANSACTIONS && ReactiveMethod.of(method).isPresent();
		List<CacheOperation> pending = all.stream()
			.filter((operation) -> operation instanceof CachePutOperation
					|| (operation instanceof CacheEvictOperation evict && !evict.isBeforeInvocation()))
			.toList();
		return new CachedMethod(type, operations, reactive && reads > 0, reactive && reads < all.size(), pending,
				pending.stream().anyMatch(CachedMethods::needsResult));
	}

	static boolean needsResult(CacheOperation operation) {
		return operation.getKey().contains("#result") || operation.getCondition().contains("#result");
	}

	/**
	 * A method of one class.
	 *
	 * @param type the class
	 * @param operations its cache annotations
	 * @param reactiveRead whether it reads, and may be part of a reactive transaction
	 * @param reactiveWrite whether it evicts or puts, and may be part of one
	 * @param pendingChanges the changes that Spring makes once it has returned
	 * @param evictsByResult whether one of those depends on its result
	 */
	record CachedMethod(@Nullable Class<?> type, @Nullable Collection<CacheOperation> operations, boolean reactiveRead,
			boolean reactiveWrite, List<CacheOperation> pendingChanges, boolean evictsByResult) {
	}

}
