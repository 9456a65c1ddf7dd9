package io.macula.gossip.autoconfigure.cache;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.macula.gossip.autoconfigure.binding.EditDistance;
import io.macula.gossip.cache.coverage.CacheManagerBeans;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.feature.Advisory;
import org.apache.commons.logging.Log;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.support.NoOpCacheManager;

/**
 * Warns about each entry of {@code macula.gossip.cache.names} that names no cache. Most
 * cache managers create a cache on first use, so the annotations are read as well.
 */
final class CacheNameCheck implements SmartInitializingSingleton {

	private final Log logger;

	private final List<String> configured;

	private final ConfigurableListableBeanFactory beans;

	private final boolean test;

	CacheNameCheck(List<String> configured, ConfigurableListableBeanFactory beans, boolean test, Log logger) {
		this.test = test;
		this.logger = logger;
		this.configured = configured;
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		Advisory.check("macula.gossip.cache.names", this::check);
	}

	private void check() {
		if (this.test && !mayCreateCaches()) {
			// The test loads a part of the application, and the caches are in the rest
			return;
		}
		Set<String> real = new TreeSet<>();
		this.beans.getBeanProvider(BroadcastCaches.class)
			.ifUnique((caches) -> caches.coverage().forEach((cache) -> real.add(cache.name())));
		beansOf(Cache.class).forEach((bean) -> real
			.addAll(Advisory.find("a Cache bean", () -> List.of(this.beans.getBean(bean, Cache.class).getName()))));
		List<String> unknown = new ArrayList<>(this.configured);
		unknown.removeIf((name) -> (name.equals("*") && (!real.isEmpty() || mayCreateCaches())) || name.isBlank()
				|| real.contains(name));
		if (!unknown.isEmpty() && !isCachingOff()) {
			real.addAll(AnnotatedCaches.names(this.beans));
			unknown.removeIf((name) -> name.equals("*") ? !real.isEmpty() : real.contains(name));
			unknown.forEach((name) -> warn(name, real));
		}
	}

	private boolean mayCreateCaches() {
		return !beansOf(CacheManager.class, CacheResolver.class, CachingConfigurer.class).isEmpty();
	}

	/**
	 * Such a manager ignores the names that it would otherwise have been given.
	 */
	private boolean isCachingOff() {
		List<String> managers = beansOf(CacheManager.class);
		return !managers.isEmpty()
				&& managers.stream().allMatch((name) -> this.beans.isTypeMatch(name, NoOpCacheManager.class));
	}

	private List<String> beansOf(Class<?>... types) {
		return Stream.of(types)
			.flatMap((type) -> Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, type)))
			.filter((name) -> {
				Class<?> type = this.beans.getType(name);
				return type == null || !CacheManagerBeans.isLoadBalancers(type);
			})
			.toList();
	}

	private void warn(String name, Set<String> real) {
		String advice = real.stream()
			.min(Comparator.comparingInt((candidate) -> EditDistance.between(name, candidate)))
			.map("Did you mean '%s'?"::formatted)
			.orElse(name.equals("*")
					? "Only caches that go through Spring's cache abstraction are covered. Put others in a CacheManager bean, or remove the property."
					: "Check the name.");
		this.logger.warn(
				"macula.gossip.cache.names includes '%s', but no cache manager or annotation has a cache of that name yet. %s"
					.formatted(name, advice));
	}

}
