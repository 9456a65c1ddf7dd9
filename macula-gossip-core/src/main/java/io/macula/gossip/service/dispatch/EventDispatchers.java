package io.macula.gossip.service.dispatch;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.macula.gossip.EventStatistics;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.support.ListenerWatch;
import org.apache.commons.logging.Log;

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

	private final ThreadPoolExecutor featureThreads;

	private final Executor featureExecutor;

	private final EventDispatcher application;

	private final List<EventDispatcher> features = new CopyOnWriteArrayList<>();

	/** Weak, because the features of a child context end before the service does. */
	private final Set<ListenerWatch> watches = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	public EventDispatchers(GossipSettings settings, Log logger, RateLimitedLog warnings) {
		this.logger = logger;
		this.warnings = warnings;
		this.applicationThread = settings.threads()
			.pool("gossip-" + settings.cluster() + "-events", 1, Integer.MAX_VALUE);
		this.featureThreads = settings.threads().elastic("gossip-" + settings.cluster() + "-features");
		this.featureExecutor = settings.transport().tracked(this.featureThreads);
		this.application = new EventDispatcher(settings.transport().tracked(this.applicationThread),
				MAX_QUEUED_DISCOVERIES, settings.callbacks().listeners(), settings.callbacks().readinessListeners(),
				logger, warnings, settings.callbacks().awaitListeners());
		this.watches.add(this.application.watch());
	}

	/**
	 * Deliver the events to a feature.
	 * @return removes the feature
	 */
	public Runnable addFeature(Consumer<ApplicationEvent> feature) {
		EventDispatcher dispatcher = new EventDispatcher(this.featureExecutor, 0,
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
			for (EventDispatcher feature : this.features) {
				feature.enqueue(event);
				feature.resume();
			}
		}
		this.application.dispatch(event);
	}

	/**
	 * Resume the work that found no thread, and report blocked listeners. Called with
	 * each poll of the network.
	 */
	public void check() {
		this.features.forEach(EventDispatcher::resume);
		this.application.resume();
		RetryingExecutor.retryAll();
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
	 * End the idle threads. Events behind a blocked listener are still delivered.
	 */
	public void releaseThreads() {
		this.applicationThread.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
		this.featureThreads.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
	}

}
