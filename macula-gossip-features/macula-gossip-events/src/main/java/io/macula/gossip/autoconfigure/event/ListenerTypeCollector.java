package io.macula.gossip.autoconfigure.event;

import java.lang.reflect.Method;
import java.util.List;

import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTypes;
import io.macula.gossip.feature.Advisory;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Registers the cluster events that {@code @EventListener} methods declare. Spring offers
 * each such method to this factory, which saves a second scan of all beans; it creates no
 * listener itself.
 */
final class ListenerTypeCollector implements EventListenerFactory, Ordered {

	private static final Log logger = LogFactory.getLog(ClusterEventPublisher.class);

	private final EventTypes types = new EventTypes();

	EventTypes types() {
		return this.types;
	}

	@Override
	public boolean supportsMethod(Method method) {
		register(method);
		return false;
	}

	void register(Method method) {
		List<ResolvableType> declared = EventTypes.declaredBy(method).toList();
		declared.forEach(this.types::register);
		if (!declared.isEmpty()) {
			Advisory.check("a listener's transaction", () -> warnIfTransactional(method));
		}
	}

	private static void warnIfTransactional(Method method) {
		if (needsTransaction(method)) {
			logger.warn(
					"The transactional listener %s will not receive cluster events from other nodes or from publishAfterCommit, because they arrive outside a transaction. %s"
						.formatted(ClassUtils.getQualifiedMethodName(method), advice(method)));
		}
	}

	/**
	 * Modulith's annotation has no {@code fallbackExecution}.
	 */
	private static String advice(Method method) {
		return AnnotatedElementUtils
			.isAnnotated(method, "org.springframework.modulith.events.ApplicationModuleListener")
					? "Each skipped event leaves an incomplete publication. Replace @ApplicationModuleListener with @Async, @Transactional(propagation = Propagation.REQUIRES_NEW) and @TransactionalEventListener(fallbackExecution = true)."
					: "Set fallbackExecution = true on its @TransactionalEventListener, or use @EventListener.";
	}

	/**
	 * {@code fallbackExecution} is an alias of {@code defaultExecution}.
	 */
	private static boolean needsTransaction(Method method) {
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		return annotation != null && !annotation.defaultExecution();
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
