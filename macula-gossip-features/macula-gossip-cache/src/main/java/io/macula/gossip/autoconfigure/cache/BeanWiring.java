package io.macula.gossip.autoconfigure.cache;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.cache.ClusterCaches;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reads from a bean's definition and class what it is injected with, without creating it.
 */
record BeanWiring(ConfigurableListableBeanFactory beans, String name, Class<?> type) {

	/**
	 * Return the application's beans that match, and do not use {@link ClusterCaches}.
	 */
	static Stream<BeanWiring> find(ConfigurableListableBeanFactory beans, Predicate<BeanWiring> condition) {
		return Stream.of(beans.getBeanDefinitionNames()).flatMap((name) -> {
			try {
				Class<?> type = beans.getType(name, false);
				BeanWiring bean = (type != null) ? new BeanWiring(beans, name, type) : null;
				return (bean != null && bean.isOwn() && condition.test(bean) && !bean.getsAny(ClusterCaches.class))
						? Stream.of(bean) : Stream.empty();
			}
			catch (BeansException | IllegalStateException | TypeNotPresentException | LinkageError ex) {
				// Its class refers to an optional dependency that is absent
				return Stream.empty();
			}
		});
	}

	String displayName() {
		return ScopedProxyUtils.isScopedTarget(this.name) ? ScopedProxyUtils.getOriginalBeanName(this.name) : this.name;
	}

	/**
	 * Return whether the application declares the bean, rather than Spring or an
	 * auto-configuration.
	 */
	boolean isOwn() {
		Method factory = factoryMethod();
		Class<?> source = ClassUtils.getUserClass((factory != null) ? factory.getDeclaringClass() : this.type)
			.getNestHost();
		return !source.getName().startsWith("org.springframework.")
				&& !source.isAnnotationPresent(AutoConfiguration.class);
	}

	/**
	 * Return whether the bean gets another one of a kind. Spring knows no dependency of a
	 * lazy bean, or through a provider. Then the bean's class shows it.
	 */
	boolean gets(String other, Class<?> kind) {
		List<String> injected = injected(kind);
		if (!injected.isEmpty()) {
			return injected.contains(other);
		}
		return declared(this.type).filter(kind::isAssignableFrom)
			.anyMatch((wanted) -> this.beans.getBeanProvider(wanted).getIfUnique() == this.beans.getBean(other));
	}

	boolean getsAny(Class<?> kind) {
		return !injected(kind).isEmpty() || declared(this.type).anyMatch(kind::equals);
	}

	/**
	 * Spring records {@code dependsOn} as a dependency too, so such a bean counts only if
	 * there is a place for it.
	 */
	List<String> injected(Class<?> kind) {
		List<String> candidates = List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, kind));
		return Stream.of(this.beans.getDependenciesForBean(this.name))
			.filter(candidates::contains)
			.filter((other) -> !dependsOn(other) || canReceive(kind))
			.toList();
	}

	private boolean dependsOn(String other) {
		return Stream.ofNullable(this.beans.getMergedBeanDefinition(this.name).getDependsOn())
			.flatMap(Stream::of)
			.anyMatch((named) -> named.equals(other) || List.of(this.beans.getAliases(other)).contains(named));
	}

	private boolean canReceive(Class<?> kind) {
		List<Class<?>> places = new ArrayList<>();
		ReflectionUtils.doWithFields(this.type, (field) -> places.add(field.getType()));
		Stream.ofNullable(factoryMethod()).forEach((factory) -> places.addAll(List.of(factory.getParameterTypes())));
		return places.stream().anyMatch(kind::isAssignableFrom);
	}

	private @Nullable Method factoryMethod() {
		return (this.beans.getMergedBeanDefinition(this.name) instanceof RootBeanDefinition definition)
				? definition.getResolvedFactoryMethod() : null;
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
