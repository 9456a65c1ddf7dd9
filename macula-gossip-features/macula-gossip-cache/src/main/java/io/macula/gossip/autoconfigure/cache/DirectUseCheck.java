package io.macula.gossip.autoconfigure.cache;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.autoconfigure.CacheEvictionProperties;
import io.macula.gossip.cache.direct.DirectEvictionPostProcessor;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.library.CacheLibrary;
import io.macula.gossip.feature.Advisory;

import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Warns about the application's beans that may evict without reaching the other
 * instances, unless {@code macula.gossip.cache.direct-evictions} is false.
 */
final class DirectUseCheck implements SmartInitializingSingleton {

	/**
	 * These beans pass a manager's caches on to annotations, or to another manager's
	 * users.
	 */
	private static final List<Class<?>> INFRASTRUCTURE = List.of(CacheManager.class, CacheResolver.class,
			CachingConfigurer.class);

	/** The interfaces of beans that only set up or observe a JCache manager. */
	private static final Pattern CONFIGURATION = Pattern
		.compile(".*(Customizer|EntityManagerFactory|MeterBinder|HealthIndicator)");

	private final CacheEvictionProperties properties;

	private final ConfigurableListableBeanFactory beans;

	DirectUseCheck(CacheEvictionProperties properties, ConfigurableListableBeanFactory beans) {
		this.properties = properties;
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.properties.isDirectEvictions()) {
			this.beans.getBeanProvider(BroadcastCaches.class).ifUnique(this::check);
		}
	}

	private void check(BroadcastCaches caches) {
		caches.onCoveredManager(this.beans, (manager) -> {
			// An inner bean cannot be injected, and has no listeners
			if (this.beans.containsBean(manager)) {
				checkJCacheUsers(manager, caches);
				checkListeners(manager, caches);
			}
		});
		// These may never list a cache, as when they keep them for each tenant
		Advisory.check("the listeners of the cache managers",
				() -> caches.local()
					.emptyManagersUnderWildcard()
					.forEach((manager) -> checkListeners(manager, caches)));
	}

	private void checkJCacheUsers(String manager, BroadcastCaches caches) {
		if (!CacheLibrary.JCACHE.isPresent() || !CacheLibrary.CONTEXT_SUPPORT.isPresent()) {
			return;
		}
		List<String> provided = JCacheManagers.behind(manager, this.beans);
		List<String> users = find(
				(bean) -> provided.stream().anyMatch((name) -> bean.gets(name, javax.cache.CacheManager.class))
						&& !isConfiguration(bean.type()));
		if (!users.isEmpty()) {
			caches.limitation(
					"The beans %s use the JCache manager behind '%s'. If they remove or replace entries there, the other instances keep the old ones. Inject ClusterCaches into them, and call evictOnOthers after each change."
						.formatted(users, manager));
		}
	}

	private void checkListeners(String manager, BroadcastCaches caches) {
		if (!find((bean) -> bean.displayName().equals(manager) && LocalListeners.areIn(bean.type())
				&& !delegatesToAWrappedManager(bean))
			.isEmpty()) {
			caches.limitation(
					"The cache manager '%s' has an event listener. If that evicts from the manager's own caches, the other instances keep the old entries. Inject ClusterCaches into the manager, and evict with it."
						.formatted(manager));
		}
	}

	private List<String> find(Predicate<BeanWiring> condition) {
		return BeanWiring.find(this.beans, condition).map(BeanWiring::displayName).distinct().sorted().toList();
	}

	private boolean managersAreWrapped() {
		return this.beans.getBeanNamesForType(DirectEvictionPostProcessor.class).length > 0;
	}

	private boolean delegatesToAWrappedManager(BeanWiring bean) {
		return managersAreWrapped() && !bean.injected(CacheManager.class).isEmpty();
	}

	static boolean isInfrastructure(Class<?> type) {
		return INFRASTRUCTURE.stream().anyMatch((other) -> other.isAssignableFrom(type));
	}

	private static boolean isConfiguration(Class<?> type) {
		return isInfrastructure(type) || type.getName().startsWith("org.springframework.")
				|| AnnotatedElementUtils.hasAnnotation(type, Configuration.class)
				|| ClassUtils.getAllInterfacesForClassAsSet(type)
					.stream()
					.anyMatch((implemented) -> CONFIGURATION.matcher(implemented.getName()).matches());
	}

	/**
	 * Lets the outer class load without the optional libraries.
	 */
	private static final class JCacheManagers {

		static List<String> behind(String manager, ConfigurableListableBeanFactory beans) {
			if (!(beans.getBean(manager) instanceof JCacheCacheManager adapter) || adapter instanceof ScopedObject) {
				return List.of();
			}
			return Stream.of(beans.getBeanNamesForType(javax.cache.CacheManager.class, false, false))
				.filter((name) -> beans.containsSingleton(name) && beans.getBean(name) == adapter.getCacheManager())
				.toList();
		}

	}

}
