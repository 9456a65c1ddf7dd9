package io.macula.gossip.cache.direct;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.cache.coverage.CacheManagerBeans;
import io.macula.gossip.cache.coverage.CacheNames;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.CacheStore;
import io.macula.gossip.cache.store.CacheWrapper;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.autoproxy.AbstractAutoProxyCreator;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Wraps the cache manager beans and the covered {@link Cache} beans for
 * {@code macula.gossip.cache.direct-evictions}, and reports those that cannot be wrapped.
 */
public final class DirectEvictionPostProcessor extends AbstractAutoProxyCreator implements SmartInitializingSingleton {

	private final CacheNames names;

	private final ListableBeanFactory beans;

	private final Substitutes substitutes;

	private final UnwrappedBeans unwrapped;

	private final DirectEvictions evictions;

	/** The wrapped managers, and the covered {@link Cache} beans. */
	private final Set<String> handled = ConcurrentHashMap.newKeySet();

	private final Map<String, String> obstacles = new ConcurrentHashMap<>();

	/**
	 * Create the post-processor.
	 * @param names the value of {@code macula.gossip.cache.names}
	 * @param beans the application's beans
	 * @param users finds the code that needs a wrapper. Annotations need none.
	 */
	public DirectEvictionPostProcessor(Collection<String> names, ListableBeanFactory beans, DirectUsers users) {
		this.names = new CacheNames(Set.copyOf(names));
		this.beans = beans;
		this.evictions = new DirectEvictions(SingletonSupplier.of(() -> beans.getBean(ChangeLog.class)));
		this.substitutes = new Substitutes(beans);
		this.unwrapped = new UnwrappedBeans(users, this.evictions);
		setProxyTargetClass(true);
		// Otherwise Spring warns about the final methods that ClassProxies accepts
		setOptimize(true);
	}

	@Override
	protected Object @Nullable [] getAdvicesAndAdvisorsForBean(Class<?> type, String bean,
			@Nullable TargetSource source) {
		if (!CacheManager.class.isAssignableFrom(type) || type.isInterface() || CacheStore.isSharedClass(type)
				|| CacheManagerBeans.isLoadBalancers(type)) {
			return DO_NOT_PROXY;
		}
		try {
			Optional<String> obstacle = ClassProxies.obstacleOf(type);
			obstacle.ifPresent((reason) -> this.obstacles.put(bean, reason));
			return obstacle.isEmpty() ? new Object[] { adviceFor(bean) } : DO_NOT_PROXY;
		}
		catch (IllegalStateException ex) {
			this.obstacles.put(bean, String.valueOf(ex.getMessage()));
			return DO_NOT_PROXY;
		}
	}

	private WrappingAdvice adviceFor(String manager) {
		return new WrappingAdvice(manager, this.names, this.evictions, this.substitutes, this.unwrapped);
	}

	@Override
	protected Object wrapIfNecessary(Object bean, String name, Object cacheKey) {
		if (bean instanceof CacheManager) {
			return wrapManager(bean, name, cacheKey);
		}
		// A scoped proxy has no target yet. That is wrapped when its scope creates it.
		return (bean instanceof Cache cache && !(bean instanceof ScopedObject) && isCovered(cache))
				? wrapCache(cache, name) : bean;
	}

	private Object wrapManager(Object bean, String name, Object cacheKey) {
		try {
			Object proxy = super.wrapIfNecessary(bean, name, cacheKey);
			if (proxy == bean && this.obstacles.containsKey(name)) {
				proxy = this.substitutes.create(bean, ClassUtils.getUserClass(bean), () -> {
					ProxyFactory factory = ClassProxies.factoryFor(bean);
					factory.addAdvice(adviceFor(name));
					return factory.getProxy(bean.getClass().getClassLoader());
				});
			}
			if (proxy != bean) {
				this.handled.add(name);
			}
			return proxy;
		}
		catch (AopConfigException | IllegalStateException ex) {
			if (NativeDetector.inNativeImage()) {
				this.obstacles.putIfAbsent(name, "its @Bean method does not declare its class");
			}
			else {
				this.obstacles.put(name, String.valueOf(ex.getMessage()));
			}
			return bean;
		}
	}

	private boolean isCovered(Cache cache) {
		try {
			return !(CacheDecorators.withoutTransactions(cache) instanceof CacheWrapper)
					&& WrappingAdvice.isCovered(cache, this.names);
		}
		catch (RuntimeException ex) {
			// It works only on some threads, such as those of a tenant
			this.logger.debug("Failed to read the name or the store of a Cache bean", ex);
			return false;
		}
	}

	private Cache wrapCache(Cache cache, String name) {
		this.handled.add(name);
		// No manager may list it
		this.evictions.used(name, cache.getName(), CacheDecorators.withoutTransactions(cache), false);
		if (Substitutes.isMock(cache)) {
			return cache;
		}
		try {
			return CacheDecorators.insideTransactions(cache, (inner) -> this.substitutes.create(inner,
					ClassUtils.getUserClass(inner), () -> CacheWrappers.wrap(inner, this.evictions::viewOf)));
		}
		catch (AopConfigException | IllegalStateException ex) {
			this.unwrapped.cacheBean(name, String.valueOf(ex.getMessage()));
			return cache;
		}
	}

	@Override
	public void afterSingletonsInstantiated() {
		BroadcastCaches caches = this.beans.getBean(BroadcastCaches.class);
		this.evictions.open(caches);
		this.evictions.createListedCaches();
		caches.onCoveredManager(this.beans, (manager) -> {
			// A scoped manager is wrapped whenever its scope creates it
			String target = ScopedProxyUtils.getTargetBeanName(manager);
			boolean scoped = this.beans.containsBean(target);
			if (!this.handled.contains(scoped ? target : manager) && (!scoped || this.obstacles.containsKey(target))) {
				notWrapped(manager, this.obstacles.getOrDefault(scoped ? target : manager,
						"it is a registered object, belongs to a parent context, or a BeanPostProcessor depends on it"));
			}
		});
		// Such a manager is never reported as covered, but the others need its evictions
		this.obstacles.forEach((manager, obstacle) -> {
			if (!this.handled.contains(manager) && this.beans.containsBean(manager)
					&& this.beans.isTypeMatch(manager, NoOpCacheManager.class)) {
				notWrapped(manager, obstacle);
			}
		});
		this.unwrapped.check();
	}

	private void notWrapped(String name, String reason) {
		// A parent context may have wrapped its own manager
		if (!this.beans.containsBean(name) || (this.beans.getBean(name) instanceof CacheManager manager
				&& WrappingAdvice.bypass(manager) == manager && !Substitutes.isMock(manager))) {
			this.unwrapped.manager(name, reason, this.names::includes);
		}
	}

}
