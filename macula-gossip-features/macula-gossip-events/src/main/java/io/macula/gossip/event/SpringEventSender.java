package io.macula.gossip.event;

import java.util.function.Supplier;

import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.core.ResolvableType;

/**
 * Sends the cluster events of Spring's own publisher to the other instances. Spring calls
 * the local listeners itself.
 */
@Internal
public final class SpringEventSender implements GenericApplicationListener {

	private final Supplier<@Nullable BroadcastEventPublisher> publisher;

	/**
	 * Create a sender.
	 * @param publisher supplies the publisher, unless it is a parent context's or has
	 * been replaced
	 */
	public SpringEventSender(Supplier<@Nullable BroadcastEventPublisher> publisher) {
		this.publisher = publisher;
	}

	@Override
	public boolean supportsEventType(ResolvableType type) {
		return type.toClass() == PayloadApplicationEvent.class
				&& type.getGeneric().toClass().isAnnotationPresent(ClusterEvent.class);
	}

	/**
	 * The transaction is bound to the publishing thread.
	 */
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/**
	 * The events that other listeners publish in response must follow this one.
	 */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		Object payload = ((PayloadApplicationEvent<?>) event).getPayload();
		BroadcastEventPublisher publisher = HandledEvents.includes(payload) ? null : this.publisher.get();
		if (publisher != null) {
			publisher.publishElsewhere(payload, event.getSource());
		}
	}

}
