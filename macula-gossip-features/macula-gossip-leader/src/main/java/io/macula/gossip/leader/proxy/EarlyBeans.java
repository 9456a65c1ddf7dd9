package io.macula.gossip.leader.proxy;

import java.util.function.Predicate;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.leader.LeaderOnly;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses the {@link LeaderOnly} methods of beans that Spring has created for another
 * post-processor, before it registered the one that proxies them.
 */
final class EarlyBeans {

	private EarlyBeans() {
	}

	/**
	 * Fail if there is such a method. Call this before the first bean is proxied.
	 * @param hasJobs tests a bean's class
	 */
	static void check(ConfigurableListableBeanFactory beans, Predicate<Class<?>> hasJobs) {
		for (String name : beans.getSingletonNames()) {
			// Reading a bean that is in creation would force its early reference
			Object bean = (beans.containsBeanDefinition(name) && beans.containsSingleton(name))
					? beans.getSingleton(name) : null;
			Class<?> type = (bean != null) ? ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean)) : null;
			if (type != null && hasJobs.test(type)) {
				ReflectionUtils.doWithMethods(type, (method) -> {
					throw new GossipConfigurationException("leader.enabled",
							"@LeaderOnly has no effect on %s. It would run on every instance, because a BeanPostProcessor needs the bean '%s' and Spring has created it too early."
								.formatted(ClassUtils.getQualifiedMethodName(method, type), name),
							"Let the post-processor inject its beans with ObjectProvider or @Lazy.");
				}, (method) -> !method.isSynthetic() && AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class));
			}
		}
	}

}
