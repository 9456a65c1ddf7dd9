package io.macula.gossip.leader.proxy;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.leader.LeaderOnly;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Refuses {@link LeaderOnly} on a method that is called without the bean's proxy.
 */
final class BypassedMethods {

	private BypassedMethods() {
	}

	/**
	 * Fail if a method bypasses the proxy.
	 * @param definition the bean's definition, if it has one
	 */
	static void check(Class<?> type, Method method, @Nullable BeanDefinition definition) {
		String name = ClassUtils.getQualifiedMethodName(method, type);
		if (definition != null && isInferredDestroyMethod(type, method, definition)) {
			throw new GossipConfigurationException("leader.enabled",
					"@LeaderOnly has no effect when Spring calls %s as the bean's destroy method, on every instance."
						.formatted(name),
					"Rename the method, or declare the bean with @Bean(destroyMethod = \"\").");
		}
		if (isLifecycleCallback(type, method) || isDeclaredCallback(method, definition)) {
			throw new GossipConfigurationException("leader.enabled",
					"@LeaderOnly has no effect on the lifecycle callback %s, which would run on every instance."
						.formatted(name),
					"For a start-up task, use @EventListener(ApplicationReadyEvent.class) instead. Otherwise remove @LeaderOnly.");
		}
		if (isCalledByOnEvent(type, method)) {
			throw new GossipConfigurationException("leader.enabled",
					"@LeaderOnly has no effect on %s, because GossipListener.onEvent calls it without the proxy."
						.formatted(name),
					"Use an @EventListener method instead.");
		}
	}

	private static boolean isCalledByOnEvent(Class<?> type, Method method) {
		return ClassUtils.hasMethod(GossipListener.class, method.getName(), method.getParameterTypes())
				&& GossipListener.class.isAssignableFrom(type)
				&& Set.of("onNodeDiscovered", "onNodeUp", "onNodeDown", "onNodeMetadata").contains(method.getName())
				&& ClassUtils.getMethod(type, "onEvent", GossipEvent.class).getDeclaringClass() == GossipListener.class;
	}

	/**
	 * Spring calls these on the bean itself, and not through its proxy.
	 */
	private static boolean isLifecycleCallback(Class<?> type, Method method) {
		return AnnotatedElementUtils.isAnnotated(method, "jakarta.annotation.PostConstruct")
				|| AnnotatedElementUtils.isAnnotated(method, "jakarta.annotation.PreDestroy")
				|| (InitializingBean.class.isAssignableFrom(type) && isNamed(method, "afterPropertiesSet"))
				|| (DisposableBean.class.isAssignableFrom(type) && isNamed(method, "destroy"));
	}

	private static boolean isDeclaredCallback(Method method, @Nullable BeanDefinition definition) {
		return definition instanceof AbstractBeanDefinition bean
				&& Stream.of(bean.getInitMethodNames(), bean.isPrototype() ? null : bean.getDestroyMethodNames())
					.filter(Objects::nonNull)
					.flatMap(Stream::of)
					.anyMatch((name) -> isNamed(method, name));
	}

	/**
	 * Follows Spring's {@code DisposableBeanAdapter}.
	 */
	private static boolean isInferredDestroyMethod(Class<?> type, Method method, BeanDefinition definition) {
		String declared = definition.getDestroyMethodName();
		boolean infers = AbstractBeanDefinition.INFER_METHOD.equals(declared)
				|| (declared == null && AutoCloseable.class.isAssignableFrom(type));
		return infers && !definition.isPrototype() && !DisposableBean.class.isAssignableFrom(type)
				&& Modifier.isPublic(method.getModifiers())
				&& isNamed(method, hasPublicClose(type) ? "close" : "shutdown");
	}

	private static boolean hasPublicClose(Class<?> type) {
		return Stream.of(type.getMethods()).anyMatch((method) -> isNamed(method, "close"));
	}

	private static boolean isNamed(Method method, String name) {
		return method.getName().equals(name) && method.getParameterCount() == 0;
	}

}
