package io.macula.gossip.support.context;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ObjectUtils;

/**
 * Releases what a longer-lived object holds of an application context, such as a child. A
 * {@code ContextClosedEvent} is not enough for that: a listener that throws keeps it from
 * the others, and a context that fails to start publishes none.
 */
public final class ContextDestruction {

	private ContextDestruction() {
	}

	/**
	 * Run an action when a context destroys its beans, before it destroys those that
	 * exist now.
	 */
	public static void register(ApplicationContext context, Runnable action) {
		if (context instanceof ConfigurableApplicationContext configurable) {
			register(configurable.getBeanFactory(), action);
		}
	}

	/**
	 * Do the same for a context's bean factory.
	 */
	public static void register(BeanFactory beans, Runnable action) {
		if (beans instanceof DefaultSingletonBeanRegistry registry) {
			registry.registerDisposableBean(ObjectUtils.identityToString(action), action::run);
		}
	}

}
