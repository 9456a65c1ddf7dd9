package io.macula.gossip.cache.direct;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.cache.library.CacheLibrary;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Decides whether an object whose class cannot be proxied may be replaced with a wrapper
 * that has only its supertypes. That requires that no bean's code needs the class. The
 * code is read only if there is such an object. Thread-safe.
 */
final class Substitutes {

	private final ListableBeanFactory beans;

	private final Set<List<Class<?>>> accepted = ConcurrentHashMap.newKeySet();

	Substitutes(ListableBeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Create the wrapper of an object. It has the object's class if that is possible.
	 * @param owner the class that holds the object itself, rather than its wrapper
	 * @throws AopConfigException with the reason, if the object must stay as it is
	 */
	<T> T create(Object target, Class<?> owner, Supplier<T> wrappers) {
		Class<?> type = ClassUtils.getUserClass(target);
		if (NativeDetector.inNativeImage() && !type.getName().startsWith("org.springframework.")) {
			throw new AopConfigException("a native image has no proxy for its class");
		}
		T wrapper = wrappers.get();
		if (!type.isInstance(wrapper) && !this.accepted.contains(List.of(type, owner))) {
			Optional<String> need = ClassProxies.callbackOf(type)
				.map("Spring calls its method %s"::formatted)
				.or(() -> isMock(target) ? Optional.of("it is a mock") : userOf(lostTypes(type, wrapper), owner));
			if (need.isPresent()) {
				throw new AopConfigException(
						"%s, and %s".formatted(ClassProxies.obstacleOf(type).orElse("it has no proxy"), need.get()));
			}
			this.accepted.add(List.of(type, owner));
		}
		return wrapper;
	}

	private static List<Class<?>> lostTypes(Class<?> type, Object wrapper) {
		return Stream.concat(ClassProxies.hierarchyOf(type), ClassUtils.getAllInterfacesForClassAsSet(type).stream())
			.filter((each) -> !each.isInstance(wrapper))
			.toList();
	}

	/**
	 * A {@code @Bean} method may declare only an interface of what it creates, so the
	 * classes that a bean creates count too.
	 */
	private Optional<String> userOf(List<Class<?>> lost, Class<?> owner) {
		return Stream.of(this.beans.getBeanDefinitionNames())
			.flatMap(this::typeOf)
			.flatMap((type) -> Stream.concat(Stream.of(type), new ClassCode(type).created()))
			.distinct()
			.filter((type) -> type != owner && !lost.contains(type))
			.filter((type) -> lost.stream().anyMatch(new ClassCode(type)::expects))
			.findFirst()
			.map((type) -> "%s uses it by its class".formatted(type.getName()));
	}

	private Stream<Class<?>> typeOf(String bean) {
		try {
			Class<?> type = this.beans.getType(bean, false);
			return (type != null) ? Stream.of(ClassUtils.getUserClass(type)) : Stream.empty();
		}
		catch (BeansException | IllegalStateException | TypeNotPresentException | LinkageError ex) {
			// Its class refers to an optional dependency that is absent
			return Stream.empty();
		}
	}

	/**
	 * Return whether an object is a Mockito mock or spy, which can have the very class
	 * that it mocks.
	 */
	static boolean isMock(Object object) {
		Class<?> mockito = CacheLibrary.MOCKITO.load(Substitutes.class.getClassLoader());
		if (mockito == null || NativeDetector.inNativeImage()) {
			return false;
		}
		try {
			Method details = mockito.getMethod("mockingDetails", Object.class);
			return Boolean.TRUE
				.equals(details.getReturnType().getMethod("isMock").invoke(details.invoke(null, object)));
		}
		catch (ReflectiveOperationException | LinkageError ex) {
			return false;
		}
	}

}
