package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.Set;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.leader.LeaderOnly;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Refuses {@link LeaderOnly} on a method that is called without the bean's proxy.
 */
final class BypassedMethods {

	private BypassedMethods() {
	}

	static void check(Class<?> type, Method method) {
		String name = ClassUtils.getQualifiedMethodName(method, type);
		if (isLifecycleCallback(type, method)) {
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

	private static boolean isNamed(Method method, String name) {
		return method.getName().equals(name) && method.getParameterCount() == 0;
	}

}
