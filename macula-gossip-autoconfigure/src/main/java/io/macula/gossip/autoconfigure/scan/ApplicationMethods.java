package io.macula.gossip.autoconfigure.scan;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Visits the methods of a context's own beans without creating the beans. Spring's beans
 * are left out, because they are many and use none of our annotations.
 */
public final class ApplicationMethods {

	private ApplicationMethods() {
	}

	public static void forEach(ListableBeanFactory beans, BiConsumer<Class<?>, Method> action) {
		for (String name : beans.getBeanDefinitionNames()) {
			Class<?> type = beans.getType(name, false);
			if (type == null || type.getName().startsWith("org.springframework.")) {
				continue;
			}
			for (Class<?> declaring : declaringTypes(beans, name, type)) {
				methodsOf(declaring).forEach((method) -> action.accept(declaring, method));
			}
		}
	}

	/**
	 * The annotations of a JDK proxy are on its target or its interfaces.
	 */
	private static Set<Class<?>> declaringTypes(ListableBeanFactory beans, String name, Class<?> type) {
		if (!Proxy.isProxyClass(type)) {
			return Set.of(ClassUtils.getUserClass(type));
		}
		Set<Class<?>> types = new LinkedHashSet<>(List.of(type.getInterfaces()));
		types.add(AopProxyUtils.ultimateTargetClass(beans.getBean(name)));
		return types;
	}

	private static List<Method> methodsOf(Class<?> type) {
		try {
			return List.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS));
		}
		catch (IllegalStateException | NoClassDefFoundError ex) {
			// Its methods refer to an optional dependency that is absent
			return List.of();
		}
	}

}
