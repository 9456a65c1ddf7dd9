package io.macula.gossip.cache.coverage;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.library.CacheLibrary;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.CacheStore;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Lists the caches of the cache manager beans, as the current thread sees them. A manager
 * that adds a tenant to each name would create a cache for each look-up of a name that it
 * lists, so such names and managers are left alone. Thread-safe.
 */
public final class CacheManagerBeans {

	private static final Log logger = LogFactory.getLog(ClusterCaches.class);

	private static final String LOAD_BALANCER = "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager";

	/**
	 * Beyond this, a name is kept only if a manager lists it, because a resolver can
	 * invent any number.
	 */
	private static final int MAX_UNCHECKED_NAMES = 1024;

	private final Supplier<Map<String, CacheManager>> managers;

	private final Consumer<String> warnings;

	private final Set<String> changedNames = ConcurrentHashMap.newKeySet();

	private final Set<String> renamingManagers = ConcurrentHashMap.newKeySet();

	CacheManagerBeans(Supplier<Map<String, CacheManager>> managers, Consumer<String> warnings) {
		this.warnings = warnings;
		this.managers = SingletonSupplier.of(() -> {
			Map<String, CacheManager> found = new LinkedHashMap<>(managers.get());
			found.values().removeIf((manager) -> isLoadBalancers(manager.getClass()));
			return found;
		});
	}

	/**
	 * Return whether a cache manager is LoadBalancer's own, which is left alone.
	 */
	public static boolean isLoadBalancers(Class<?> manager) {
		return ClassUtils.getAllInterfacesForClassAsSet(manager)
			.stream()
			.anyMatch((type) -> type.getName().equals(LOAD_BALANCER));
	}

	/**
	 * An annotation got a cache of this name, although it asked for another.
	 */
	void renamed(String name) {
		if (!this.changedNames.contains(name) && (this.changedNames.size() < MAX_UNCHECKED_NAMES || isListed(name))) {
			this.changedNames.add(name);
		}
	}

	/**
	 * Return whether a manager lists a name that it has rewritten, and that is therefore
	 * never looked up.
	 */
	boolean hasRenamed(String name) {
		return this.changedNames.contains(name) && isListed(name);
	}

	private boolean isListed(String name) {
		return this.managers.get().values().stream().anyMatch((manager) -> namesOf(manager).contains(name));
	}

	private static Collection<String> namesOf(CacheManager manager) {
		try {
			return Objects.requireNonNull(manager.getCacheNames());
		}
		catch (RuntimeException ex) {
			// forEach reports it
			return List.of();
		}
	}

	boolean hasOneManager() {
		return this.managers.get().size() == 1;
	}

	/**
	 * Return the managers that have no cache yet, and create local ones on first use.
	 */
	List<String> emptyLocalManagers() {
		return emptyManagers(CacheManagerBeans::createsLocalCaches);
	}

	/**
	 * Return the managers that list no cache, and are not known to be shared.
	 */
	List<String> emptyUnsharedManagers() {
		return emptyManagers((manager) -> !(manager instanceof NoOpCacheManager)
				&& Stream.<Class<?>>iterate(manager.getClass(), Objects::nonNull, Class::getSuperclass)
					.noneMatch(CacheStore::isSharedClass));
	}

	private List<String> emptyManagers(Predicate<CacheManager> kind) {
		return this.managers.get()
			.entrySet()
			.stream()
			.filter((bean) -> kind.test(bean.getValue()) && namesOf(bean.getValue()).isEmpty())
			.map(Map.Entry::getKey)
			.toList();
	}

	/**
	 * Create a cache in the application's only manager. Among several, it may belong to
	 * another, and an application's own manager may have it for each tenant.
	 */
	void createIfAbsent(String name) {
		List<CacheManager> all = List.copyOf(this.managers.get().values());
		if (createsInAdvance() && !isListed(name)) {
			try {
				all.get(0).getCache(name);
			}
			catch (RuntimeException ex) {
				// The application may finish setting up the manager later
				logger.info(
						"Failed to create the cache '%s' in advance, so clearing all caches reaches it only after its first use here: %s"
							.formatted(name, ex));
			}
		}
	}

	boolean createsInAdvance() {
		return hasOneManager() && this.managers.get().values().stream().allMatch(CacheManagerBeans::holdsItsCaches);
	}

	/**
	 * Return whether a manager is known to keep the very objects that it returns.
	 */
	public static boolean holdsItsCaches(CacheManager manager) {
		return (createsLocalCaches(manager) || manager instanceof NoOpCacheManager) && isSprings(manager);
	}

	private static boolean isSprings(CacheManager manager) {
		return !(manager instanceof ScopedObject) && ClassUtils
			.getUserClass(Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(manager), manager))
			.getName()
			.startsWith("org.springframework.");
	}

	private static boolean createsLocalCaches(CacheManager manager) {
		return manager instanceof ConcurrentMapCacheManager
				|| (CacheLibrary.CONTEXT_SUPPORT.isPresent() && manager instanceof CaffeineCacheManager);
	}

	/**
	 * Pass each cache with a matching name, and its manager's bean name, to an action.
	 */
	void forEach(Predicate<String> name, BiConsumer<Cache, String> action) {
		this.managers.get().forEach((bean, manager) -> {
			try {
				for (String listed : manager.getCacheNames().stream().filter(name).toList()) {
					Cache cache = lookUp(bean, manager, listed);
					if (cache != null) {
						action.accept(CacheDecorators.unwrap(cache), bean);
					}
				}
			}
			catch (RuntimeException ex) {
				this.warnings.accept(
						"The caches of '%s' cannot be listed (%s), so evictions reach only those that this instance has used. Make that cache manager a singleton that works on any thread."
							.formatted(bean, ex.getClass().getName()));
			}
		});
	}

	private @Nullable Cache lookUp(String bean, CacheManager manager, String name) {
		Cache cache = (this.changedNames.contains(name) || this.renamingManagers.contains(bean)) ? null
				: manager.getCache(name);
		if (cache != null && !cache.getName().equals(name) && manager.getCacheNames().contains(cache.getName())) {
			this.renamingManagers.add(bean);
			return null;
		}
		return cache;
	}

}
