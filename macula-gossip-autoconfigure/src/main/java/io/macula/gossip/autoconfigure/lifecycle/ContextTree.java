package io.macula.gossip.autoconfigure.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

import io.macula.gossip.GossipListener;
import io.macula.gossip.Internal;
import io.macula.gossip.support.context.ContextDestruction;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanCreationNotAllowedException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.util.ErrorHandler;

/**
 * Delivers each event once to the listeners of the service's context and of its
 * descendant contexts. Spring itself propagates events only to parents. This class is
 * deliberately not an {@code ApplicationEventPublisher}, because a test that mocks that
 * type would replace it. Thread-safe.
 */
@Internal
public class ContextTree implements ApplicationListener<ApplicationContextEvent> {

	private static final Log logger = LogFactory.getLog(ContextTree.class);

	private final ApplicationContext context;

	/**
	 * The context's bean factory. Unlike the context, it can still be queried after the
	 * context has closed, when the last events are delivered.
	 */
	private final ListableBeanFactory beans;

	private final ObjectProvider<GossipListener> listeners;

	private final List<ApplicationContext> descendants = new CopyOnWriteArrayList<>();

	/**
	 * Completes with whether to deliver the events of a service that started before the
	 * listeners existed.
	 */
	private volatile CompletableFuture<Boolean> delivery = CompletableFuture.completedFuture(true);

	private final AtomicBoolean rejectionReported = new AtomicBoolean();

	private final AtomicBoolean skipReported = new AtomicBoolean();

	public ContextTree(ApplicationContext context, ListableBeanFactory beans,
			ObjectProvider<GossipListener> listeners) {
		this.context = context;
		this.beans = beans;
		this.listeners = listeners;
	}

	/**
	 * Track descendant contexts, whose events Spring propagates to this one.
	 */
	@Override
	public void onApplicationEvent(ApplicationContextEvent event) {
		ApplicationContext source = event.getApplicationContext();
		if (event instanceof ContextRefreshedEvent && isDescendant(source) && !this.descendants.contains(source)) {
			this.descendants.add(source);
			ContextDestruction.register(source, () -> this.descendants.remove(source));
		}
		else if (event instanceof ContextClosedEvent) {
			this.descendants.remove(source);
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/**
	 * Return a publisher for a context and its descendants.
	 * @param context the context
	 * @return the publisher, which takes only an {@link ApplicationEvent}
	 */
	public static ApplicationEventPublisher publisherOf(ApplicationContext context) {
		ContextTree tree = context.getBeanProvider(ContextTree.class).getIfUnique();
		return (tree != null) ? tree::publishNow : context;
	}

	/**
	 * Return a publisher that returns only after the listeners, even if the application
	 * has an asynchronous multicaster.
	 * @param context the context
	 * @return the publisher, which passes a listener's failure to the handler, and
	 * continues with the next listener
	 */
	public static BiConsumer<ApplicationEvent, ErrorHandler> synchronousPublisherOf(ApplicationContext context) {
		ContextTree tree = context.getBeanProvider(ContextTree.class).getIfUnique();
		return (tree != null) ? tree::publishToEach : (event, failures) -> context.publishEvent(event);
	}

	/**
	 * Wait while events are held back.
	 */
	public void awaitListeners() {
		this.delivery.join();
	}

	public void publish(Object event) {
		try {
			if (this.delivery.join()) {
				publishNow(event);
			}
		}
		catch (BeanCreationNotAllowedException ex) {
			// The node left after an executor, and Spring destroyed the listener with it
			logger.debug("A listener of a membership event is already destroyed", ex);
		}
	}

	/**
	 * Publish an event in all contexts, even while membership events are held back.
	 */
	private void publishNow(Object event) {
		if (isClosing()) {
			publishOnThisThread(event);
			return;
		}
		this.context.publishEvent(event);
		for (ApplicationContext child : this.descendants) {
			// The child's publishEvent would notify the parents a second time
			child
				.getBean(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
						ApplicationEventMulticaster.class)
				.multicastEvent((ApplicationEvent) event);
		}
	}

	/**
	 * Call the listeners of all contexts. One whose executor has shut down does not keep
	 * the event from the others.
	 */
	private void publishOnThisThread(Object event) {
		contexts().forEach(
				(each) -> DirectDelivery.calls(each, (ApplicationEvent) event).forEach((call) -> deliver(call, event)));
	}

	private void publishToEach(ApplicationEvent event, ErrorHandler failures) {
		for (ApplicationContext each : contexts()) {
			for (Runnable call : DirectDelivery.calls(each, event)) {
				try {
					deliver(call, event);
				}
				catch (Exception | Error ex) {
					failures.handleError(ex);
					if (call instanceof DirectDelivery.Multicast all && this.skipReported.compareAndSet(false, true)) {
						logger.warn(
								"The event multicaster %s may have skipped the remaining listeners of %s. Catch exceptions in each listener of that event."
									.formatted(all.multicaster().getClass().getName(),
											event.getClass().getSimpleName()));
					}
				}
			}
		}
	}

	private List<ApplicationContext> contexts() {
		List<ApplicationContext> contexts = new ArrayList<>();
		for (ApplicationContext next = this.context; next != null; next = next.getParent()) {
			contexts.add(next);
		}
		contexts.addAll(this.descendants);
		return contexts;
	}

	private void deliver(Runnable call, Object event) {
		try {
			call.run();
		}
		catch (RejectedExecutionException ex) {
			if (!isClosing()) {
				throw ex;
			}
			logger.debug("Skipping a listener whose executor has shut down", ex);
			if (event instanceof PayloadApplicationEvent && this.rejectionReported.compareAndSet(false, true)) {
				logger.warn(
						"An @Async listener misses the cluster events that arrive during shutdown, because its executor has stopped. Remove @Async if a stopping instance must handle them.");
			}
		}
	}

	private boolean isClosing() {
		return this.context instanceof ConfigurableApplicationContext configurable && configurable.isClosed()
				&& configurable.isActive();
	}

	/**
	 * Return the listeners of the context and its parents, then those of its descendants.
	 */
	public List<GossipListener> listeners() {
		List<GossipListener> found = new ArrayList<>();
		if (!this.delivery.join()) {
			return found;
		}
		// Usually there are none, and querying the provider would cost more than the rest
		// of the event's delivery
		if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, GossipListener.class).length > 0) {
			found.addAll(this.listeners.orderedStream().toList());
		}
		for (ApplicationContext child : this.descendants) {
			List<GossipListener> own = new ArrayList<>();
			for (String name : child.getBeanNamesForType(GossipListener.class)) {
				// Skip a scoped target, because its proxy is also a listener
				if (!ScopedProxyUtils.isScopedTarget(name)) {
					own.add(child.getBean(name, GossipListener.class));
				}
			}
			AnnotationAwareOrderComparator.sort(own);
			found.addAll(own);
		}
		return found;
	}

	private boolean isDescendant(ApplicationContext candidate) {
		@Nullable ApplicationContext parent = candidate.getParent();
		while (parent != null && parent != this.context) {
			parent = parent.getParent();
		}
		return parent != null;
	}

	/**
	 * Hold events back, in order, until a future completes.
	 */
	void holdUntil(CompletableFuture<Boolean> delivery) {
		this.delivery = delivery;
	}

}
