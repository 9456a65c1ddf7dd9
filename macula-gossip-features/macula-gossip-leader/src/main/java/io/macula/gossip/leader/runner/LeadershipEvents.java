package io.macula.gossip.leader.runner;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.leader.election.Candidate;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;

/**
 * Delivers leadership events one at a time, on a thread other than the election's. A
 * listener that blocks can be left behind, and only then is a further thread needed.
 * Thread-safe.
 */
final class LeadershipEvents implements Candidate.Listeners {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private static final List<String> LIBRARIES = List.of("org.springframework.", "java.", "jdk.", "kotlin");

	private static final Duration POLL = Duration.ofMillis(100);

	private final Leadership source;

	private final Consumer<ApplicationEvent> publisher;

	private final Runnable afterEach;

	private final OwnedThreads threads = new OwnedThreads();

	private final ThreadPoolExecutor pool = this.threads.single("gossip-leader-events-");

	private final RetryingExecutor executor;

	private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);

	private volatile @Nullable Delivery current;

	LeadershipEvents(Leadership source, Consumer<ApplicationEvent> publisher, Runnable afterEach,
			Function<Executor, RetryingExecutor> retrying) {
		this.source = source;
		this.afterEach = afterEach;
		this.publisher = publisher;
		this.executor = retrying.apply(this.pool);
		// The queue is unbounded, so only the core size counts
		this.pool.setMaximumPoolSize(Integer.MAX_VALUE);
	}

	void start() {
		OwnedThreads.keep(this.pool);
	}

	@Override
	public synchronized CompletableFuture<?> publish(boolean granted) {
		String message = granted ? "This instance is now the leader" : "This instance is no longer the leader";
		ApplicationEvent event = granted ? new LeadershipGrantedEvent(this.source)
				: new LeadershipRevokedEvent(this.source);
		CompletableFuture<Boolean> done = new CompletableFuture<>();
		this.last.thenRunAsync(() -> deliver(message, new Delivery(event, Thread.currentThread(), done)),
				this.executor);
		this.last = done;
		done.thenRun(this::wakeUp);
		return done;
	}

	private synchronized void wakeUp() {
		notifyAll();
	}

	private void deliver(String message, Delivery delivery) {
		this.current = delivery;
		logger.info(message);
		try {
			this.publisher.accept(delivery.event());
		}
		catch (RuntimeException | Error ex) {
			LeadershipPublisher.log(delivery.event(), ex);
		}
		if (!delivery.done().complete(true)) {
			addThreads(-1);
		}
		this.afterEach.run();
	}

	/**
	 * Let the next event pass a delivery, on another thread.
	 * @return {@code false} if the delivery has ended
	 */
	private boolean abandon(Delivery delivery) {
		if (delivery.done().isDone()) {
			return false;
		}
		addThreads(1);
		boolean abandoned = delivery.done().complete(false);
		if (!abandoned) {
			addThreads(-1);
		}
		return abandoned;
	}

	private synchronized void addThreads(int count) {
		this.pool.setCorePoolSize(this.pool.getCorePoolSize() + count);
	}

	@Override
	public @Nullable String leaveBehind() {
		Delivery delivery = this.current;
		if (delivery == null) {
			return null;
		}
		String listener = describe(delivery);
		return abandon(delivery) ? listener : null;
	}

	/**
	 * Describe the listener that a stop has to wait for, if any.
	 */
	@Nullable String awaitedListener() {
		Delivery delivery = this.current;
		if (delivery == null || !hasListenersToAwait()) {
			return null;
		}
		return delivery.done().isDone() ? "the listeners of a leadership event" : describe(delivery);
	}

	private static String describe(Delivery delivery) {
		String place = Stream.of(delivery.thread().getStackTrace())
			.takeWhile((frame) -> !frame.getMethodName().equals("doInvokeListener"))
			.filter((frame) -> LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith))
			.reduce((inner, outer) -> outer)
			.map((frame) -> " (" + frame + ")")
			.orElse("");
		return "a listener of " + delivery.event().getClass().getSimpleName() + place;
	}

	/**
	 * Return whether listeners are due or running that have not started the shutdown.
	 */
	synchronized boolean hasListenersToAwait() {
		Delivery delivery = this.current;
		return (delivery != null && OwnedThreads.isClosing(delivery.thread())) ? delivery.done() != this.last
				: !isIdle();
	}

	/**
	 * Deliver the next event, if it waits behind a listener that has started the
	 * shutdown. That listener cannot return before the shutdown ends.
	 */
	synchronized void skipClosingListener() {
		Delivery delivery = this.current;
		if (delivery != null && delivery.done() != this.last && OwnedThreads.isClosing(delivery.thread())) {
			abandon(delivery);
		}
	}

	/**
	 * Wait for the listeners that have not started the shutdown.
	 */
	synchronized void await(Duration timeout) {
		long deadline = System.nanoTime() + timeout.toNanos();
		try {
			skipClosingListener();
			while (hasListenersToAwait() && deadline - System.nanoTime() > 0) {
				// Nothing signals that a listener has called System.exit
				TimeUnit.NANOSECONDS.timedWait(this, Math.min(POLL.toNanos(), deadline - System.nanoTime()));
				skipClosingListener();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	synchronized boolean isIdle() {
		return this.last.isDone();
	}

	boolean isListenerThread() {
		return this.threads.includesCurrent();
	}

	void close() {
		if (this.executor.hasKeptTasks()) {
			logger
				.warn("Dropped a leadership event at shutdown, because no thread could be started for its listeners.");
		}
		this.threads.shutDown(this.pool);
	}

	private record Delivery(ApplicationEvent event, Thread thread, CompletableFuture<Boolean> done) {
	}

}
