package io.macula.gossip.service.dispatch;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;

import io.macula.gossip.EventStatistics;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.support.logging.ListenerWatch;
import io.macula.gossip.transport.Transport;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;

/**
 * The dispatcher for the application's listeners, and one for each feature of the
 * starter. Thread-safe.
 */
public final class EventDispatchers {

	private static final int MAX_QUEUED_DISCOVERIES = 10_000;

	private final Log logger;

	private final RateLimitedLog warnings;

	private final ThreadPoolExecutor applicationThread;

	private final ThreadPoolExecutor featureThread;

	private final Transport transport;

	private final EventDispatcher application;

	private final List<EventDispatcher> features = new CopyOnWriteArrayList<>();

	/** Weak, because the features of a child context end before the service does. */
	private final Set<ListenerWatch> watches = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	public EventDispatchers(GossipSettings settings, Log logger, RateLimitedLog warnings) {
		this.logger = logger;
		this.warnings = warnings;
		this.transport = settings.transport();
		this.applicationThread = settings.threads().single("gossip-" + settings.cluster() + "-events");
		this.featureThread = settings.threads().single("gossip-" + settings.cluster() + "-features");
		this.application = new EventDispatcher(this.transport.tracked(this.applicationThread), MAX_QUEUED_DISCOVERIES,
				settings.callbacks().listeners(), settings.callbacks().readinessListeners(), logger, warnings,
				settings.callbacks().awaitListeners());
		this.watches.add(this.application.watch());
	}

	/**
	 * Start the threads, because the node is starting.
	 */
	public void keepThreads() {
		OwnedThreads.keep(this.applicationThread);
		OwnedThreads.keep(this.featureThread);
	}

	/**
	 * Deliver the events to a feature.
	 * @param thread the feature's own, or {@code null} for the one that features share
	 * @return removes the feature
	 */
	public Runnable addFeature(Consumer<ApplicationEvent> feature, @Nullable Executor thread) {
		EventDispatcher dispatcher = new EventDispatcher(
				this.transport.tracked((thread != null) ? thread : this.featureThread), 0,
				List.of(() -> List.of(feature::accept)), List.of(() -> List.of(feature::accept)), this.logger,
				this.warnings, () -> {
				});
		this.watches.add(dispatcher.watch());
		this.features.add(dispatcher);
		return () -> this.features.remove(dispatcher);
	}

	public ListenerWatch addWatch(String events) {
		ListenerWatch watch = new ListenerWatch(events);
		this.watches.add(watch);
		return watch;
	}

	public void dispatch(GossipEvent event) {
		if (event.getKind() != GossipEvent.Kind.DISCOVERED) {
			this.features.forEach((feature) -> feature.dispatch(event));
		}
		this.application.dispatch(event);
	}

	/**
	 * Report blocked listeners. Called with each poll of the network.
	 */
	public void check() {
		for (ListenerWatch watch : this.watches.toArray(ListenerWatch[]::new)) {
			watch.check(System.nanoTime());
		}
	}

	public EventStatistics statistics() {
		return this.application.statistics();
	}

	public boolean awaitDelivery(Duration timeout) {
		long deadline = System.nanoTime() + timeout.toNanos();
		this.features.forEach((feature) -> feature.awaitDelivery(Duration.ofNanos(deadline - System.nanoTime())));
		return this.application.awaitDelivery(Duration.ofNanos(deadline - System.nanoTime()));
	}

	/**
	 * End the threads once they are idle. Events behind a blocked listener are still
	 * delivered.
	 */
	public void releaseThreads() {
		OwnedThreads.release(this.applicationThread);
		OwnedThreads.release(this.featureThread);
	}

}
