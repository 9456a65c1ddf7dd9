package io.macula.gossip.autoconfigure.cache;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;

import io.macula.gossip.cache.library.CacheLibrary;
import io.macula.gossip.cache.store.CacheStore;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import org.hibernate.cache.spi.CacheImplementor;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the regions of Hibernate's second-level cache that each instance keeps for
 * itself.
 */
final class HibernateRegions {

	private static final boolean PRESENT = CacheLibrary.HIBERNATE.isPresent();

	private HibernateRegions() {
	}

	static Set<String> local(ListableBeanFactory beans) {
		Set<String> names = new TreeSet<>();
		if (PRESENT) {
			SessionFactories.addRegions(beans, names);
		}
		return names;
	}

	private static final class SessionFactories {

		static void addRegions(ListableBeanFactory beans, Set<String> names) {
			for (EntityManagerFactory factory : beans.getBeansOfType(EntityManagerFactory.class).values()) {
				try {
					addRegions(factory.unwrap(SessionFactoryImplementor.class), names);
				}
				catch (PersistenceException ex) {
					// Another JPA provider's
				}
			}
		}

		private static void addRegions(SessionFactoryImplementor factory, Set<String> names) {
			CacheImplementor cache = factory.getCache();
			Set<String> regions = cache.getCacheRegionNames();
			if (regions == null || regions.isEmpty() || CacheStore.isShared(storeOf(cache.getRegionFactory()))) {
				return;
			}
			String prefix = factory.getSessionFactoryOptions().getCacheRegionPrefix();
			regions.forEach((region) -> names.add(StringUtils.hasText(prefix) ? prefix + "." + region : region));
		}

		/**
		 * The JCache factory has a cache manager. Other factories are the provider's own.
		 */
		private static Object storeOf(RegionFactory factory) {
			Method method = ReflectionUtils.findMethod(factory.getClass(), "getCacheManager");
			Object manager = (method != null && method.trySetAccessible())
					? ReflectionUtils.invokeMethod(method, factory) : null;
			return (manager != null) ? manager : factory;
		}

	}

}
