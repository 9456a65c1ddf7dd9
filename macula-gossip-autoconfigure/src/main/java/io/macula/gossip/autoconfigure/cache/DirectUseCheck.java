package io.macula.gossip.autoconfigure.cache;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.macula.gossip.autoconfigure.CacheEvictionProperties;
import io.macula.gossip.cache.BroadcastCaches;
import io.macula.gossip.cache.ClusterCaches;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Warns about the application's beans that may evict directly, if
 * {@code macula.gossip.cache.direct-evictions} is not set.
 */
final class DirectUseCheck implements SmartInitializingSingleton {

	/**
	 * These beans pass a manager's caches on to annotations, or to another manager's
	 * users.
	 */
	private static final List<Class<?>> INFRASTRUCTURE = List.of(CacheManager.class, CacheResolver.class,
			CachingConfigurer.class);

	private final CacheEvictionProperties properties;

	private final ConfigurableListableBeanFactory beans;

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	DirectUseCheck(CacheEvictionProperties properties, ConfigurableListableBeanFactory beans) {
		this.properties = properties;
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.properties.getDirectEvictions() == null) {
			this.beans.getBeanProvider(BroadcastCaches.class)
				.ifUnique((caches) -> caches.onCoveredManager((manager) -> check(manager, caches)));
		}
	}

	private void check(String manager, BroadcastCaches caches) {
		List<String> users = Stream.of(this.beans.getBeanDefinitionNames())
			.filter((bean) -> mayEvict(bean, manager))
			.map((bean) -> ScopedProxyUtils.isScopedTarget(bean) ? ScopedProxyUtils.getOriginalBeanName(bean) : bean)
			.filter(this.reported::add)
			.sorted()
			.toList();
		if (!users.isEmpty()) {
			caches.limitation(
					"The beans %s use the cache manager '%s'. What they evict directly stays cached on the other instances. Set macula.gossip.cache.direct-evictions to true to send those evictions, or to false if they need not be sent."
						.formatted(users, manager));
		}
	}

	private boolean mayEvict(String bean, String manager) {
		try {
			Class<?> type = this.beans.getType(bean, false);
			return type != null && INFRASTRUCTURE.stream().noneMatch((other) -> other.isAssignableFrom(type))
					&& isOwn(bean, type) && getsManager(bean, type, manager)
					&& dependencies(bean, ClusterCaches.class).isEmpty()
					&& declared(type).noneMatch(ClusterCaches.class::equals);
		}
		catch (BeansException | IllegalStateException | TypeNotPresentException | LinkageError ex) {
			// Its class refers to an optional dependency that is absent
			return false;
		}
	}

	private boolean isOwn(String bean, Class<?> type) {
		Method factory = (this.beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition)
				? definition.getResolvedFactoryMethod() : null;
		Class<?> source = ClassUtils.getUserClass((factory != null) ? factory.getDeclaringClass() : type).getNestHost();
		return !source.getName().startsWith("org.springframework.")
				&& !source.isAnnotationPresent(AutoConfiguration.class);
	}

	/**
	 * Spring knows no dependency of a lazy bean, or through a provider. Then the bean's
	 * class shows it.
	 */
	private boolean getsManager(String bean, Class<?> type, String manager) {
		List<String> injected = dependencies(bean, CacheManager.class);
		if (!injected.isEmpty()) {
			return injected.contains(manager);
		}
		return declared(type).filter(CacheManager.class::isAssignableFrom)
			.anyMatch((wanted) -> this.beans.getBeanProvider(wanted).getIfUnique() == this.beans.getBean(manager));
	}

	private List<String> dependencies(String bean, Class<?> type) {
		List<String> candidates = List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, type));
		return Stream.of(this.beans.getDependenciesForBean(bean)).filter(candidates::contains).toList();
	}

	/**
	 * Return the types of the autowired fields and constructor parameters, with their
	 * type arguments. One with a qualifier may be another bean than the primary one.
	 */
	private static Stream<Class<?>> declared(Class<?> type) {
		Class<?> own = ClassUtils.getUserClass(type);
		Map<AnnotatedElement, Type> members = new HashMap<>();
		ReflectionUtils.doWithFields(own, (field) -> members.put(field, field.getGenericType()),
				(field) -> field.isAnnotationPresent(Autowired.class));
		Stream.of(own.getDeclaredConstructors())
			.flatMap((constructor) -> Stream.of(constructor.getParameters()))
			.forEach((parameter) -> members.put(parameter, parameter.getParameterizedType()));
		Set<Type> types = new HashSet<>(members.values());
		members.forEach((member, declared) -> {
			if (member.isAnnotationPresent(Qualifier.class)) {
				types.remove(declared);
			}
		});
		return types.stream()
			.flatMap((declared) -> (declared instanceof ParameterizedType generic)
					? Stream.of(generic.getActualTypeArguments()) : Stream.of(declared))
			.filter(Class.class::isInstance)
			.map((declared) -> (Class<?>) declared);
	}

}
