package io.macula.gossip.leader.job;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.macula.gossip.leader.LeaderOnly;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the {@link LeaderOnly} methods of beans that Spring has created for another
 * post-processor, before it registered the one that proxies them.
 */
final class EarlyBeans {

	private EarlyBeans() {
	}

	/**
	 * Return a warning for each such method. Call this before the first bean is proxied.
	 * @param hasJobs tests a bean's class
	 */
	static List<String> warnings(ConfigurableListableBeanFactory beans, Predicate<Class<?>> hasJobs) {
		List<String> warnings = new ArrayList<>();
		for (String name : beans.getSingletonNames()) {
			// Reading a bean that is in creation would force its early reference
			Object bean = (beans.containsBeanDefinition(name) && beans.containsSingleton(name))
					? beans.getSingleton(name) : null;
			Class<?> type = (bean != null) ? ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean)) : null;
			if (type != null && hasJobs.test(type)) {
				ReflectionUtils.doWithMethods(type, (method) -> warnings.add(
						"@LeaderOnly has no effect on %s. Its calls run on every instance, because a BeanPostProcessor needs the bean '%s' and Spring has created it too early. Let the post-processor inject its beans with ObjectProvider or @Lazy."
							.formatted(ClassUtils.getQualifiedMethodName(method, type), name)),
						(method) -> !method.isSynthetic()
								&& AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class));
			}
		}
		return warnings;
	}

}
