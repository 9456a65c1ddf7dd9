package io.macula.gossip.cache.direct;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import io.macula.gossip.cache.coverage.CacheNames;
import io.macula.gossip.cache.coverage.ManagedCaches;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.CacheActivity;
import io.macula.gossip.cache.store.CacheStore;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.autoproxy.AbstractAutoProxyCreator;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.core.NativeDetector;
import org.springframework.util.function.SingletonSupplier;

/**
 * Proxies the cache manager beans for {@code macula.gossip.cache.direct-evictions}, and
 * reports those that stay as they are.
 */
public final class DirectEvictionPostProcessor extends AbstractAutoProxyCreator implements SmartInitializingSingleton {

	private final CacheNames names;

	private final BeanFactory beans;

	private final Predicate<String> usedDirectly;

	private final DirectEvictions evictions;

	private final Set<String> proxied = ConcurrentHashMap.newKeySet();

	private final Map<String, String> obstacles = new ConcurrentHashMap<>();

	/**
	 * Create the post-processor.
	 * @param names the value of {@code macula.gossip.cache.names}
	 * @param beans the application's beans
	 * @param usedDirectly tests whether the application's code uses a manager, by its
	 * bean name. Annotations need no proxy.
	 */
	public DirectEvictionPostProcessor(Collection<String> names, BeanFactory beans, Predicate<String> usedDirectly) {
		this.usedDirectly = usedDirectly;
		this.names = new CacheNames(Set.copyOf(names));
		this.beans = beans;
		this.evictions = new DirectEvictions(SingletonSupplier.of(() -> beans.getBean(CacheActivity.class)));
		setProxyTargetClass(true);
	}

	@Override
	protected Object @Nullable [] getAdvicesAndAdvisorsForBean(Class<?> type, String bean,
			@Nullable TargetSource source) {
		if (!CacheManager.class.isAssignableFrom(type) || type.isInterface() || CacheStore.isSharedClass(type)
				|| ManagedCaches.isLoadBalancers(type)) {
			return DO_NOT_PROXY;
		}
		try {
			ClassProxies.check(type);
			return new Object[] { new WrappingAdvice(bean, this.names, this.evictions) };
		}
		catch (AopConfigException | IllegalStateException ex) {
			this.obstacles.put(bean, String.valueOf(ex.getMessage()));
			return DO_NOT_PROXY;
		}
	}

	@Override
	protected Object wrapIfNecessary(Object bean, String name, Object cacheKey) {
		if (!(bean instanceof CacheManager)) {
			return bean;
		}
		try {
			Object proxy = super.wrapIfNecessary(bean, name, cacheKey);
			if (proxy != bean) {
				this.proxied.add(name);
			}
			return proxy;
		}
		catch (AopConfigException ex) {
			this.obstacles.put(name, NativeDetector.inNativeImage() ? "its @Bean method does not declare its class"
					: String.valueOf(ex.getMessage()));
			return bean;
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
			if (scoped ? this.obstacles.containsKey(target) : !this.proxied.contains(manager)) {
				notWrapped(manager, this.obstacles.getOrDefault(scoped ? target : manager,
						"it is a registered object, belongs to a parent context, or a BeanPostProcessor depends on it"));
			}
		});
		// Such a manager is never reported as covered, but the others need its evictions
		this.obstacles.forEach((manager, obstacle) -> {
			if (this.beans.containsBean(manager) && this.beans.isTypeMatch(manager, NoOpCacheManager.class)) {
				notWrapped(manager, obstacle);
			}
		});
	}

	private void notWrapped(String manager, String reason) {
		if (this.usedDirectly.test(manager)) {
			this.evictions.notWrapped("the cache manager '%s'".formatted(manager), reason);
		}
	}

}
