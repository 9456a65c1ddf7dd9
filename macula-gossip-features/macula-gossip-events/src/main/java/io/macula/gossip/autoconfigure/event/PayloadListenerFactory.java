package io.macula.gossip.autoconfigure.event;

import java.lang.reflect.Method;

import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.EventTypes;
import io.macula.gossip.event.HandledEvents;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.DefaultEventListenerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Creates the listeners for plain {@code @EventListener} methods that take a cluster
 * event, in place of Spring's default factory. They are Spring's own, with one shortcut:
 * Spring would resolve the envelope's type variable anew for each event, which costs
 * several times as much as the rest of the call.
 */
final class PayloadListenerFactory implements EventListenerFactory, Ordered {

	private final ListableBeanFactory beans;

	PayloadListenerFactory(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public boolean supportsMethod(Method method) {
		if (method.getParameterCount() != 1 || !(method.getGenericParameterTypes()[0] instanceof Class<?> parameter)
				|| ApplicationEvent.class.isAssignableFrom(parameter)) {
			return false;
		}
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		return annotation != null && annotation.classes().length == 0
				&& EventTypes.declaredBy(method).findAny().isPresent() && hasSpringsDefaultFactory()
				&& !isTakenByAnother(method);
	}

	/**
	 * Another factory can have the same order as this one.
	 */
	private boolean isTakenByAnother(Method method) {
		Object springs = this.beans.getBean(AnnotationConfigUtils.EVENT_LISTENER_FACTORY_BEAN_NAME);
		return this.beans.getBeansOfType(EventListenerFactory.class, false, false)
			.values()
			.stream()
			.anyMatch((other) -> other != springs && !(other instanceof PayloadListenerFactory)
					&& other.supportsMethod(method));
	}

	/**
	 * An application can replace that bean.
	 */
	private boolean hasSpringsDefaultFactory() {
		String name = AnnotationConfigUtils.EVENT_LISTENER_FACTORY_BEAN_NAME;
		return this.beans.containsBean(name) && this.beans.getBean(name) instanceof DefaultEventListenerFactory factory
				&& factory.getClass() == DefaultEventListenerFactory.class && factory.getOrder() == LOWEST_PRECEDENCE;
	}

	@Override
	public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
		Class<?> parameter = method.getParameterTypes()[0];
		return new ApplicationListenerMethodAdapter(beanName, type, method) {

			@Override
			public void onApplicationEvent(ApplicationEvent event) {
				if (event.getClass() == PayloadApplicationEvent.class) {
					HandledEvents.during(((PayloadApplicationEvent<?>) event).getPayload(),
							() -> super.onApplicationEvent(event));
				}
				else {
					super.onApplicationEvent(event);
				}
			}

			@Override
			@SuppressWarnings("NullAway") // JDK 17 does not read Spring's type
											// annotations
			protected @Nullable Object @Nullable [] resolveArguments(ApplicationEvent event) {
				return (event instanceof ClusterEventEnvelope<?> envelope
						&& parameter.isInstance(envelope.getPayload())) ? new Object[] { envelope.getPayload() }
								: super.resolveArguments(event);
			}

		};
	}

	/**
	 * Just before the default factory, and so after all others, such as that for
	 * transactional listeners.
	 */
	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE - 1;
	}

}
