package io.macula.gossip.cache.direct;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Chooses the class that the proxy of a cache or a manager extends. A class-based proxy
 * has empty fields, so a class qualifies only if every use of it is a call that the proxy
 * can forward.
 */
final class ClassProxies {

	private ClassProxies() {
	}

	/**
	 * Prepare a proxy that has an object's public interfaces, and its class or else the
	 * nearest superclass without an obstacle.
	 */
	static ProxyFactory factoryFor(Object target) {
		Class<?> base = hierarchyOf(target.getClass()).filter((type) -> obstacleOf(type).isEmpty())
			.findFirst()
			.orElse(Object.class);
		ProxyFactory factory = new ProxyFactory();
		factory.setTargetSource(new TargetAs(target, base));
		factory.setProxyTargetClass(base != Object.class);
		// Otherwise Spring warns about the harmless final methods
		factory.setOptimize(base != Object.class);
		ClassUtils.getAllInterfacesAsSet(target)
			.stream()
			.filter((type) -> Modifier.isPublic(type.getModifiers()) && !type.isSealed())
			.forEach(factory::addInterface);
		return factory;
	}

	static Stream<Class<?>> hierarchyOf(Class<?> type) {
		return Stream.iterate(ClassUtils.getUserClass(type), Objects::nonNull, Class::getSuperclass);
	}

	/**
	 * Return why a proxy of a class would not work.
	 */
	static Optional<String> obstacleOf(Class<?> candidate) {
		if (Proxy.isProxyClass(candidate) || candidate == Object.class) {
			return Optional.empty();
		}
		Class<?> type = ClassUtils.getUserClass(candidate);
		if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
			return Optional.of("the class is final or sealed");
		}
		List<String> obstacles = new ArrayList<>();
		ReflectionUtils.doWithMethods(type, (method) -> {
			if (isVisible(method) && Modifier.isFinal(method.getModifiers()) && !onlyDelegates(method)) {
				obstacles.add("its method %s is final".formatted(method.getName()));
			}
			if (Modifier.isPrivate(method.getModifiers()) && isCalledBySpring(method)) {
				obstacles.add("its method %s is private".formatted(method.getName()));
			}
		}, ReflectionUtils.USER_DECLARED_METHODS);
		ReflectionUtils.doWithFields(type,
				(field) -> obstacles.add("its field %s is not private".formatted(field.getName())),
				ClassProxies::isVisible);
		return obstacles.stream().findFirst();
	}

	/**
	 * Return the name of a method that Spring can call only on an instance of the class.
	 */
	static Optional<String> callbackOf(Class<?> type) {
		return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
			.filter(ClassProxies::isCalledBySpring)
			.map(Method::getName)
			.findFirst();
	}

	/**
	 * This method reads no field, and calls one that a proxy forwards.
	 */
	private static boolean onlyDelegates(Method method) {
		return method.getName().equals("addCaches")
				&& method.getDeclaringClass().getName().equals("org.cache2k.extra.spring.SpringCache2kCacheManager");
	}

	/**
	 * An application cannot reach a member of a library's package that is not public.
	 */
	private static boolean isVisible(Member member) {
		int modifiers = member.getModifiers();
		String owner = member.getDeclaringClass().getName();
		boolean library = owner.startsWith("org.springframework.") || owner.startsWith("org.cache2k.");
		return !Modifier.isStatic(modifiers) && !member.isSynthetic()
				&& (library ? Modifier.isPublic(modifiers) : !Modifier.isPrivate(modifiers));
	}

	private static boolean isCalledBySpring(Method method) {
		return Stream.of(EventListener.class, Scheduled.class, Schedules.class, Bean.class)
			.anyMatch((annotation) -> AnnotatedElementUtils.hasAnnotation(method, annotation));
	}

	/**
	 * Makes a proxy extend a superclass of its target.
	 */
	@SuppressWarnings("serial")
	private static final class TargetAs extends SingletonTargetSource {

		private final Class<?> base;

		TargetAs(Object target, Class<?> base) {
			super(target);
			this.base = base;
		}

		@Override
		public Class<?> getTargetClass() {
			return this.base;
		}

	}

}
