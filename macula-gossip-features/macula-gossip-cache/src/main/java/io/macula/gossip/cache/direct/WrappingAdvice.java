package io.macula.gossip.cache.direct;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.macula.gossip.cache.coverage.CacheManagerBeans;
import io.macula.gossip.cache.coverage.CacheNames;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.CacheWrapper;
import io.macula.gossip.cache.store.StoreKey;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.util.ClassUtils;

/**
 * Makes one cache manager return a {@link CacheWrapper} for each covered cache.
 * Thread-safe.
 */
public final class WrappingAdvice implements MethodInterceptor {

	private final String manager;

	private final CacheNames names;

	private final DirectEvictions evictions;

	private final Substitutes substitutes;

	private final UnwrappedBeans unwrapped;

	/**
	 * Keeps a cache the same object while the application refers to it, as for a lock.
	 */
	private final Map<StoreKey, WeakReference<Cache>> wrappers = new ConcurrentHashMap<>();

	/** The caches that have been reported as used. */
	private final Map<StoreKey, WeakReference<Cache>> used = new ConcurrentHashMap<>();

	/** The reason for each class of cache that stays as it is. */
	private final Map<Class<?>, String> unwrappable = new ConcurrentHashMap<>();

	WrappingAdvice(String manager, CacheNames names, DirectEvictions evictions, Substitutes substitutes,
			UnwrappedBeans unwrapped) {
		this.manager = manager;
		this.names = names;
		this.evictions = evictions;
		this.substitutes = substitutes;
		this.unwrapped = unwrapped;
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
		dropped.forEach(this.evictions::dropped);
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
		if (!isCovered(cache, this.names)) {
			return result;
		}
		if (name != null) {
			reportUse(target, name, cache);
		}
		Cache wrapper = wrap(cache, target);
		return call.getMethod().getReturnType().isInstance(wrapper) ? wrapper : cache;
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
		Cache again = (CacheManagerBeans.holdsItsCaches(target) || ScopedProxyUtils.isScopedTarget(this.manager))
				? cache : target.getCache(name);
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
			.filter((cache) -> isCovered(cache, this.names) && CacheDecorators.unwrap(cache) == cache)
			.toList();
	}

	/**
	 * A mock has neither a name nor a native cache.
	 */
	static boolean isCovered(Cache cache, CacheNames names) {
		try {
			return cache.getName() != null && names.includes(cache.getName()) && cache.getNativeCache() != null
					&& names.whySkipped(cache) == null;
		}
		catch (UnsupportedOperationException ex) {
			// It has no native cache, which CacheManagerBeans reports
			return false;
		}
	}

	private Cache wrap(Cache cache, CacheManager target) {
		Cache inner = CacheDecorators.withoutTransactions(cache);
		String obstacle = this.unwrappable.get(inner.getClass());
		// Start-up checks each cache. Afterwards one warning serves the whole class.
		if (obstacle != null && !this.unwrapped.isChecked()) {
			report(cache, obstacle);
		}
		if (inner instanceof CacheWrapper || obstacle != null) {
			return cache;
		}
		Cache known = known(cache);
		return (known != null) ? known : create(cache, target);
	}

	private @Nullable Cache known(Cache cache) {
		WeakReference<Cache> reference = this.wrappers.get(new StoreKey(cache));
		Cache wrapper = (reference != null) ? reference.get() : null;
		return (wrapper != null && isDecorated(wrapper) == isDecorated(cache) && CacheDecorators
			.unwrap(CacheDecorators.withoutTransactions(wrapper)) == CacheDecorators.withoutTransactions(cache))
					? wrapper : null;
	}

	private static boolean isDecorated(Cache cache) {
		return CacheDecorators.withoutTransactions(cache) != cache;
	}

	private Cache create(Cache cache, CacheManager target) {
		try {
			return remember(cache, CacheDecorators.insideTransactions(cache, (inner) -> this.substitutes.create(inner,
					ClassUtils.getUserClass(target), () -> CacheWrappers.wrap(inner, this.evictions::viewOf))));
		}
		catch (AopConfigException ex) {
			Class<?> type = CacheDecorators.withoutTransactions(cache).getClass();
			String obstacle = String.valueOf(ex.getMessage());
			if (this.unwrappable.putIfAbsent(type, obstacle) == null) {
				report(cache, obstacle);
			}
			return cache;
		}
	}

	private void report(Cache cache, String obstacle) {
		if (!Substitutes.isMock(cache)) {
			this.unwrapped.cacheOf(this.manager, cache.getName(), obstacle);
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
