package io.macula.gossip.cache.direct;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.macula.gossip.cache.coverage.CacheNames;
import io.macula.gossip.cache.coverage.ManagedCaches;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.CacheWrapper;
import io.macula.gossip.cache.store.StoreKey;
import io.macula.gossip.support.LogText;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * Makes one cache manager return a {@link CacheWrapper} for each covered cache.
 * Thread-safe.
 */
public final class WrappingAdvice implements MethodInterceptor {

	private final String manager;

	private final CacheNames names;

	private final DirectEvictions evictions;

	/**
	 * Keeps a cache the same object while the application refers to it, as for a lock.
	 */
	private final Map<StoreKey, WeakReference<Cache>> wrappers = new ConcurrentHashMap<>();

	/** The caches that have been reported as used. */
	private final Map<StoreKey, WeakReference<Cache>> used = new ConcurrentHashMap<>();

	private final Set<Class<?>> unwrappable = ConcurrentHashMap.newKeySet();

	WrappingAdvice(String manager, CacheNames names, DirectEvictions evictions) {
		this.manager = manager;
		this.names = names;
		this.evictions = evictions;
	}

	/**
	 * Return the manager behind a proxy that has only this advice, or else the argument.
	 */
	public static CacheManager bypass(CacheManager manager) {
		return (manager instanceof Advised proxy && proxy.getAdvisorCount() == 1
				&& proxy.getAdvisors()[0].getAdvice() instanceof WrappingAdvice
				&& AopProxyUtils.getSingletonTarget(proxy) instanceof CacheManager target) ? target : manager;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation call) throws Throwable {
		CacheManager target = (CacheManager) Objects.requireNonNull(call.getThis());
		List<Cache> dropped = droppedBy(call, target);
		// Afterwards no manager lists them, so they would pass for a resolver's
		dropped.forEach((cache) -> reportUse(target, cache.getName(), cache));
		Object result = call.proceed();
		dropped.forEach((cache) -> this.evictions.evicted(cache, null));
		String method = call.getMethod().getName();
		if (method.equals("removeCache")) {
			dropped.forEach(this::release);
		}
		if (method.equals("resetCaches")) {
			this.evictions.createListedCaches();
		}
		if (!(result instanceof Cache cache)) {
			return result;
		}
		String name = (method.equals("getCache") && call.getArguments().length == 1
				&& call.getArguments()[0] instanceof String requested) ? requested : null;
		if (name != null) {
			this.names.returnedFor(name, cache);
		}
		if (!isCovered(cache)) {
			return result;
		}
		if (name != null) {
			reportUse(target, name, cache);
		}
		return wrap(cache);
	}

	/**
	 * A manager may list a cache only to some threads, such as those of one tenant.
	 */
	private void reportUse(CacheManager target, String name, Cache returned) {
		Cache cache = CacheDecorators.withoutTransactions(returned);
		StoreKey key = new StoreKey(cache);
		WeakReference<Cache> known = this.used.get(key);
		if (cache instanceof CacheWrapper || (known != null && !known.refersTo(null))) {
			return;
		}
		// Nothing else holds a decorator that is created for each call. A scoped
		// manager's caches must end with their scope.
		Cache again = (ManagedCaches.holdsItsCaches(target) || ScopedProxyUtils.isScopedTarget(this.manager)) ? cache
				: target.getCache(name);
		boolean keepAlive = again != null && CacheDecorators.withoutTransactions(again) != cache
				&& key.equals(new StoreKey(again));
		this.evictions.used(this.manager, name, cache, keepAlive);
		this.used.keySet().removeIf(StoreKey::isCollected);
		this.used.put(key, new WeakReference<>(cache));
	}

	private void release(Cache removed) {
		this.used.remove(new StoreKey(removed));
		this.evictions.used(this.manager, removed.getName(), CacheDecorators.withoutTransactions(removed), false);
	}

	/**
	 * Two methods of Spring's managers drop whole caches without calling a wrapper.
	 */
	private List<Cache> droppedBy(MethodInvocation call, CacheManager target) {
		boolean all = call.getMethod().getName().equals("resetCaches");
		if (!all && !call.getMethod().getName().equals("removeCache")) {
			return List.of();
		}
		return List.copyOf(target.getCacheNames())
			.stream()
			.filter((name) -> all || Arrays.asList(call.getArguments()).contains(name))
			.flatMap((name) -> Stream.ofNullable(target.getCache(name)))
			.filter((cache) -> isCovered(cache) && CacheDecorators.unwrap(cache) == cache)
			.toList();
	}

	/**
	 * A mock has neither a name nor a native cache.
	 */
	private boolean isCovered(Cache cache) {
		try {
			return cache.getName() != null && this.names.includes(cache.getName()) && cache.getNativeCache() != null
					&& this.names.whySkipped(cache) == null;
		}
		catch (UnsupportedOperationException ex) {
			// It has no native cache, which ManagedCaches reports
			return false;
		}
	}

	private Cache wrap(Cache cache) {
		Cache inner = CacheDecorators.withoutTransactions(cache);
		if (inner instanceof CacheWrapper || this.unwrappable.contains(inner.getClass())) {
			return cache;
		}
		Cache known = known(cache);
		return (known != null) ? known : create(cache);
	}

	private @Nullable Cache known(Cache cache) {
		WeakReference<Cache> reference = this.wrappers.get(new StoreKey(cache));
		Cache wrapper = (reference != null) ? reference.get() : null;
		return (wrapper != null && cache.getClass().isInstance(wrapper) && CacheDecorators
			.unwrap(CacheDecorators.withoutTransactions(wrapper)) == CacheDecorators.withoutTransactions(cache))
					? wrapper : null;
	}

	private Cache create(Cache cache) {
		try {
			return remember(cache, CacheDecorators.insideTransactions(cache,
					(inner) -> CacheWrappers.wrap(inner, this.evictions::viewOf)));
		}
		catch (AopConfigException ex) {
			Class<?> type = CacheDecorators.withoutTransactions(cache).getClass();
			if (this.unwrappable.add(type)) {
				this.evictions.notWrapped("a cache of the class %s, such as '%s' of '%s',".formatted(type.getName(),
						LogText.sanitize(cache.getName()), this.manager), ex.getMessage());
			}
			return cache;
		}
	}

	private synchronized Cache remember(Cache cache, Cache wrapper) {
		Cache known = known(cache);
		if (known != null) {
			return known;
		}
		if (this.wrappers.put(new StoreKey(cache), new WeakReference<>(wrapper)) == null) {
			this.wrappers.keySet().removeIf(StoreKey::isCollected);
		}
		return wrapper;
	}

}
