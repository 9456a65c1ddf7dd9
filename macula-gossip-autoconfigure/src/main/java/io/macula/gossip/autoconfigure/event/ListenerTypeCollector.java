package io.macula.gossip.autoconfigure.event;

import java.lang.reflect.Method;

import io.macula.gossip.event.EventTypes;

import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;

/**
 * Registers the cluster events that {@code @EventListener} methods declare. Spring offers
 * each such method to this factory, which saves a second scan of all beans; it creates no
 * listener itself.
 */
final class ListenerTypeCollector implements EventListenerFactory, Ordered {

	private final EventTypes types = new EventTypes();

	EventTypes types() {
		return this.types;
	}

	@Override
	public boolean supportsMethod(Method method) {
		EventTypes.declaredBy(method).forEach(this.types::register);
		return false;
	}

	@Override
	public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
		throw new IllegalStateException("This factory supports no method");
	}

	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

}
