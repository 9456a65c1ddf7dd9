package io.macula.gossip.cache.store;

import java.util.function.UnaryOperator;

import io.macula.gossip.cache.library.CacheLibrary;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/**
 * Looks through a {@link CacheWrapper} and Spring's transaction-aware decorator.
 */
public final class CacheDecorators {

	private static final boolean CONTEXT_SUPPORT = CacheLibrary.CONTEXT_SUPPORT.isPresent();

	private CacheDecorators() {
	}

	public static Cache unwrap(Cache cache) {
		return insideTransactions(cache,
				(inner) -> (inner instanceof CacheWrapper wrapper) ? wrapper.unwrappedCache() : inner);
	}

	/**
	 * Replace a cache, or the one inside Spring's transaction-aware decorator. That
	 * decorator stays outermost, because it defers its calls.
	 */
	public static Cache insideTransactions(Cache cache, UnaryOperator<Cache> replacement) {
		Cache inner = withoutTransactions(cache);
		Cache replaced = replacement.apply(inner);
		if (replaced == inner) {
			return cache;
		}
		return (inner != cache) ? TransactionAware.decorate(replaced) : replaced;
	}

	public static Cache withTransactions(Cache cache) {
		return TransactionAware.decorate(cache);
	}

	/**
	 * Spring's decorator holds no entries, but can hide one that does.
	 */
	public static Cache withoutTransactions(Cache cache) {
		return (CONTEXT_SUPPORT && cache.getClass() == TransactionAwareCacheDecorator.class)
				? withoutTransactions(((TransactionAwareCacheDecorator) cache).getTargetCache()) : cache;
	}

	/**
	 * Lets the outer class load without the optional library.
	 */
	private static final class TransactionAware {

		static Cache decorate(Cache cache) {
			return new TransactionAwareCacheDecorator(cache);
		}

	}

}
