package io.macula.gossip.cache.direct;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Decides whether a class works behind a class-based proxy. Such a proxy has empty
 * fields, so every use of it must be a call that it can forward.
 */
final class ClassProxies {

	private ClassProxies() {
	}

	/**
	 * Check a class.
	 * @throws AopConfigException with the reason, if a proxy would not work
	 */
	static void check(Class<?> candidate) {
		if (Proxy.isProxyClass(candidate)) {
			return;
		}
		Class<?> type = ClassUtils.getUserClass(candidate);
		if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
			throw new AopConfigException("the class is final or sealed");
		}
		ReflectionUtils.doWithMethods(type, (method) -> {
			if (isVisible(method) && Modifier.isFinal(method.getModifiers())) {
				throw new AopConfigException("its method %s is final".formatted(method.getName()));
			}
			if (Modifier.isPrivate(method.getModifiers()) && isCalledBySpring(method)) {
				throw new AopConfigException("its method %s is private".formatted(method.getName()));
			}
		}, ReflectionUtils.USER_DECLARED_METHODS);
		ReflectionUtils.doWithFields(type, (field) -> {
			if (isVisible(field)) {
				throw new AopConfigException("its field %s is not private".formatted(field.getName()));
			}
		});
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
		return Stream.of(EventListener.class, Scheduled.class, Schedules.class)
			.anyMatch((annotation) -> AnnotatedElementUtils.hasAnnotation(method, annotation));
	}

}
