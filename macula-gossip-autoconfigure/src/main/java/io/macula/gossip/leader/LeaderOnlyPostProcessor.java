package io.macula.gossip.leader;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.function.Supplier;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.Internal;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Proxies the beans that have {@link LeaderOnly} methods.
 */
@Internal
public final class LeaderOnlyPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {

	private final BeanFactory beans;

	public LeaderOnlyPostProcessor(BeanFactory beans) {
		this.beans = beans;
		Supplier<Leadership> leadership = SingletonSupplier.of(() -> beans.getBean(Leadership.class));
		this.advisor = new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, LeaderOnly.class, true),
				(MethodInterceptor) (invocation) -> invoke(leadership.get(), invocation));
		setProxyTargetClass(true);
		// A skipped method opens no transaction
		setBeforeExistingAdvisors(true);
		// The scheduler must get the proxy
		setOrder(Ordered.LOWEST_PRECEDENCE - 1);
	}

	private static @Nullable Object invoke(Leadership leadership, MethodInvocation invocation) throws Throwable {
		if (!(leadership instanceof GossipLeadership jobs)) {
			return leadership.isLeader() ? invocation.proceed() : null;
		}
		if (!jobs.beginJob()) {
			return null;
		}
		try {
			return invocation.proceed();
		}
		finally {
			jobs.endJob();
		}
	}

	@Override
	protected boolean isEligible(Class<?> type) {
		try {
			// Looking at every method of Spring Boot's beans would slow down start-up
			return !type.getName().startsWith("org.springframework.boot.")
					&& !type.getName().startsWith("org.springframework.web.") && super.isEligible(type);
		}
		catch (IllegalStateException | NoClassDefFoundError ex) {
			// Its methods refer to an optional dependency that is absent
			return false;
		}
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		if (isEligible(type)) {
			ReflectionUtils.doWithMethods(type, (method) -> check(type, method),
					(method) -> AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class));
		}
		return super.postProcessAfterInitialization(bean, name);
	}

	private void check(Class<?> type, Method method) {
		String name = ClassUtils.getQualifiedMethodName(method, type);
		if (!(this.beans instanceof ListableBeanFactory listable) || BeanFactoryUtils
			.beanNamesForTypeIncludingAncestors(listable, Leadership.class, true, false).length == 0) {
			throw new GossipConfigurationException("leader.enabled",
					"The method %s is @LeaderOnly, but leadership is disabled.".formatted(name),
					"Set macula.gossip.leader.enabled=true and leave macula.gossip.enabled on, or remove the annotation.");
		}
		int modifiers = method.getModifiers();
		Assert.state(method.getReturnType() == void.class,
				() -> "The @LeaderOnly method %s must return void, because it has no result when it is skipped."
					.formatted(name));
		Assert.state(
				!Modifier.isPrivate(modifiers) && !Modifier.isStatic(modifiers)
						&& !Modifier.isFinal(modifiers | type.getModifiers()),
				() -> "The @LeaderOnly method %s cannot be intercepted. It must not be private, static or final, nor in a final class."
					.formatted(name));
	}

}
