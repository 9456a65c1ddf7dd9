package io.macula.gossip.leader.runner;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

import io.macula.gossip.Internal;
import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.util.ErrorHandler;
import org.springframework.util.ReflectionUtils;

/**
 * Calls each listener of a leadership event on the current thread, even if an earlier one
 * fails. A skipped listener would leave its work running on two instances, or on none.
 * Thread-safe.
 */
@Internal
public final class LeadershipPublisher {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final BiConsumer<ApplicationEvent, ErrorHandler> listeners;

	/**
	 * Create a publisher.
	 * @param listeners calls the listeners, and passes each failure to the handler
	 */
	public LeadershipPublisher(BiConsumer<ApplicationEvent, ErrorHandler> listeners) {
		this.listeners = listeners;
	}

	/**
	 * Call the listeners, and log each failure.
	 */
	void publish(ApplicationEvent event) {
		this.listeners.accept(event, (failure) -> log(event, failure));
	}

	/**
	 * Call the listeners, and then throw the first failure, so that a test that changes
	 * the leader gets it. Further failures are logged.
	 */
	void publishAndRethrow(ApplicationEvent event) {
		AtomicReference<@Nullable Throwable> first = new AtomicReference<>();
		this.listeners.accept(event, (failure) -> {
			if (!first.compareAndSet(null, failure)) {
				log(event, failure);
			}
		});
		Throwable failure = first.get();
		if (failure != null) {
			ReflectionUtils.rethrowRuntimeException(failure);
		}
	}

	static void log(ApplicationEvent event, Throwable failure) {
		logger.error("A listener of " + event.getClass().getSimpleName() + " failed", failure);
	}

}
