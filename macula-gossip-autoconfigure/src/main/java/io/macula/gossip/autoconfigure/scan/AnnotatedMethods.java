package io.macula.gossip.autoconfigure.scan;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.feature.MethodAnnotations;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Finds the bean methods that have an annotation. Proxies, scopes and lazy beans are
 * treated as for Spring's {@code @EventListener}.
 */
public final class AnnotatedMethods {

	private final ConfigurableListableBeanFactory beans;

	public AnnotatedMethods(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	public <A extends Annotation> List<Found<A>> with(Class<A> annotation) {
		List<Found<A>> found = new ArrayList<>();
		for (String bean : this.beans.getBeanNamesForType(Object.class)) {
			Class<?> type = ScopedProxyUtils.isScopedTarget(bean) ? null : targetClass(bean);
			if (type != null && !type.getName().startsWith("org.springframework.")
					&& MethodAnnotations.isPresent(type, annotation)) {
				MethodIntrospector
					.selectMethods(type,
							(MethodIntrospector.MetadataLookup<A>) (method) -> AnnotatedElementUtils
								.findMergedAnnotation(method, annotation))
					.forEach((method, value) -> found.add(new Found<>(bean, type, method, value)));
			}
		}
		return found;
	}

	private @Nullable Class<?> targetClass(String bean) {
		try {
			Class<?> type = AutoProxyUtils.determineTargetClass(this.beans, bean);
			if (type != null && ScopedObject.class.isAssignableFrom(type)) {
				Class<?> scoped = AutoProxyUtils.determineTargetClass(this.beans,
						ScopedProxyUtils.getTargetBeanName(bean));
				return (scoped != null) ? scoped : type;
			}
			return type;
		}
		catch (RuntimeException ex) {
			// The bean's class cannot be resolved, so its methods cannot be inspected
			return null;
		}
	}

	/**
	 * An annotated method.
	 *
	 * @param <A> the annotation's type
	 * @param bean the name of the bean
	 * @param type the bean's class, without a proxy
	 * @param method the method of that class
	 * @param annotation the annotation
	 */
	public record Found<A>(String bean, Class<?> type, Method method, A annotation) {

	}

}
