package io.macula.gossip.leader;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

import io.macula.gossip.concurrent.OwnedThreads;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Delivers leadership events one at a time, on a thread other than the election's. A
 * listener that blocks can be left behind. Thread-safe.
 */
final class LeadershipEvents {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private static final List<String> LIBRARIES = List.of("org.springframework.", "java.", "jdk.", "kotlin");

	private final ApplicationEventPublisher publisher;

	private final OwnedThreads threads = new OwnedThreads();

	private final ExecutorService executor = Executors
		.newCachedThreadPool(this.threads.daemons("gossip-leader-events-"));

	private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);

	private volatile @Nullable Delivery current;

	LeadershipEvents(ApplicationEventPublisher publisher) {
		this.publisher = publisher;
	}

	/**
	 * Queue an event.
	 * @return completes when its listeners have returned or were left behind
	 */
	synchronized CompletableFuture<?> publish(String message, ApplicationEvent event) {
		CompletableFuture<Boolean> done = new CompletableFuture<>();
		this.last.thenRunAsync(() -> deliver(message, new Delivery(event, Thread.currentThread(), done)),
				this.executor);
		this.last = done;
		return done;
	}

	private void deliver(String message, Delivery delivery) {
		this.current = delivery;
		logger.info(message);
		try {
			this.publisher.publishEvent(delivery.event());
		}
		catch (RuntimeException | Error ex) {
			logger.error("A listener of " + delivery.event().getClass().getSimpleName() + " failed", ex);
		}
		delivery.done().complete(true);
	}

	/**
	 * Stop waiting for the listener that is running, and deliver the next event.
	 * @return a description of that listener, or {@code null} if none is running
	 */
	@Nullable String leaveBehind() {
		Delivery delivery = this.current;
		if (delivery == null) {
			return null;
		}
		String listener = Stream.of(delivery.thread().getStackTrace())
			.takeWhile((frame) -> !frame.getMethodName().equals("doInvokeListener"))
			.filter((frame) -> LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith))
			.reduce((inner, outer) -> outer)
			.map((frame) -> " (" + frame + ")")
			.orElse("");
		return delivery.done().complete(false)
				? "a listener of " + delivery.event().getClass().getSimpleName() + listener : null;
	}

	boolean isListenerThread() {
		return this.threads.includesCurrent();
	}

	void close() {
		this.threads.shutDown(this.executor);
	}

	private record Delivery(ApplicationEvent event, Thread thread, CompletableFuture<Boolean> done) {
	}

}
