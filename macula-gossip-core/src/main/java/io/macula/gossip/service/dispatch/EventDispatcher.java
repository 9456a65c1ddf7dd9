package io.macula.gossip.service.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.EventStatistics;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.concurrent.SerialQueue;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.support.DeliveredEvent;
import io.macula.gossip.support.logging.ListenerWatch;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;

/**
 * Delivers events to listeners one at a time and in order. Thread-safe.
 */
public final class EventDispatcher {

	/**
	 * Number of queued events at which a warning is logged.
	 */
	private static final int LONG_BACKLOG = 10_000;

	private final Log logger;

	private final RateLimitedLog warnings;

	private final List<Supplier<List<Consumer<GossipEvent>>>> listeners;

	private final List<Supplier<List<Consumer<NodeReadinessEvent>>>> readinessListeners;

	/**
	 * The connected nodes as listeners last saw them. Used only while delivering.
	 */
	private final Map<NodeName, GossipNode> delivered = new ConcurrentHashMap<>();

	private final PriorityEventQueue backlog;

	private final SerialQueue<GossipEvent> queue;

	private final ListenerWatch watch = new ListenerWatch("membership events");

	/**
	 * Create a dispatcher.
	 * @param executor the single-threaded executor that delivers events
	 * @param maxDiscovered maximum number of discovery events queued while a listener
	 * blocks; further ones are dropped
	 * @param listeners the listener sources, resolved and called in this order for each
	 * event
	 * @param readinessListeners the same, for readiness changes
	 * @param logger logs every exception that a listener throws
	 * @param warnings the rate-limited log for warnings about slow listeners
	 * @param awaitListeners blocks before each event, until the listeners exist
	 */
	public EventDispatcher(Executor executor, int maxDiscovered, List<Supplier<List<Consumer<GossipEvent>>>> listeners,
			List<Supplier<List<Consumer<NodeReadinessEvent>>>> readinessListeners, Log logger, RateLimitedLog warnings,
			Runnable awaitListeners) {
		this.listeners = List.copyOf(listeners);
		this.readinessListeners = List.copyOf(readinessListeners);
		this.backlog = new PriorityEventQueue(maxDiscovered, LONG_BACKLOG);
		this.logger = logger;
		this.warnings = warnings;
		this.queue = new SerialQueue<>(executor, this.backlog, (event) -> {
			awaitListeners.run();
			DeliveredEvent.deliver(event, this::deliver);
		});
	}

	/**
	 * Queue an event for delivery on the dispatcher's thread.
	 */
	public void dispatch(GossipEvent event) {
		boolean added = this.queue.offer(event);
		if (!added || this.queue.size() >= LONG_BACKLOG) {
			this.warnings.defer(RateLimitedLog.Kind.EVENTS,
					() -> "A listener is blocking and %d events are queued%s. Move slow work to another thread."
						.formatted(this.queue.size(), added ? "" : "; dropped " + event));
		}
	}

	ListenerWatch watch() {
		return this.watch;
	}

	public EventStatistics statistics() {
		return new EventStatistics(this.queue.size(), this.backlog.dropped());
	}

	/**
	 * Wait until the events dispatched so far are delivered. Returns at once when called
	 * by a listener.
	 * @return whether they were delivered in time
	 */
	public boolean awaitDelivery(Duration timeout) {
		try {
			return this.queue.awaitIdle(System.nanoTime() + timeout.toNanos());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	/**
	 * A readiness change is queued as a metadata event, so that it is ordered and
	 * coalesced in the same way. This method separates the two again.
	 */
	private void deliver(GossipEvent event) {
		GossipNode node = event.getNode();
		if (event.getKind() == GossipEvent.Kind.DOWN) {
			this.delivered.remove(node.name());
		}
		if (event.getKind() != GossipEvent.Kind.UP && event.getKind() != GossipEvent.Kind.METADATA) {
			deliver(event, event, this.listeners);
			return;
		}
		GossipNode before = this.delivered.put(node.name(), node);
		boolean readinessChanged = node.isReady() != (before != null && before.isReady());
		if (!readinessChanged || before == null || !before.metadata().equals(node.metadata())
				|| !Objects.equals(before.application(), node.application())) {
			deliver(event, event, this.listeners);
		}
		if (readinessChanged) {
			deliver(event, new NodeReadinessEvent(event.getSource(), node), this.readinessListeners);
		}
	}

	private <E> void deliver(GossipEvent cause, E event, List<Supplier<List<Consumer<E>>>> listeners) {
		for (Supplier<List<Consumer<E>>> source : listeners) {
			guarded(cause, () -> source.get()
				.forEach((listener) -> guarded(cause, () -> this.watch.run(() -> listener.accept(event)))));
		}
	}

	/**
	 * Run a delivery and log any failure. Listener failures bypass the rate limit, so
	 * that unauthenticated hosts cannot suppress them by flooding the log. Failures on
	 * discovery events are rate-limited, because such hosts can trigger them. No
	 * exception ends the delivery, not even one from the logger.
	 */
	private void guarded(GossipEvent event, Runnable delivery) {
		try {
			delivery.run();
		}
		catch (Throwable ex) {
			try {
				log(event, ex);
			}
			catch (RuntimeException | Error unlogged) {
				ThreadFaults.recordIfError(unlogged);
				// Logging failed, so there is no way to report this
			}
		}
	}

	private void log(GossipEvent event, Throwable failure) {
		if (event.getKind() == GossipEvent.Kind.DISCOVERED) {
			this.warnings.defer(RateLimitedLog.Kind.LISTENER,
					() -> "A listener failed on " + event + ": " + LogText.sanitize(failure.toString()));
		}
		else if (event instanceof NodeDownEvent down && down.getReason() == NodeDownReason.STOPPED) {
			this.logger.error("A listener failed on " + event
					+ ". This node is stopping or changing its address, and so reports the others as down. In a stop, the beans that the listener uses may have stopped already. The listener can check getReason() for STOPPED.",
					LogText.sanitizeMessages(failure));
		}
		else {
			this.logger.error("A listener failed on " + event, LogText.sanitizeMessages(failure));
		}
	}

}
