package io.macula.gossip.service.diagnostics;

import java.util.function.Consumer;
import java.util.function.Function;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import org.apache.commons.logging.Log;

/**
 * The counters, logs and event sink that sessions report to. They outlive each session.
 *
 * @param counters counts announcements
 * @param connectTimes measures connection attempts
 * @param logger logs nodes that join and leave
 * @param warnings logs problems
 * @param events queues events for the listeners, in order
 * @param resumeDelivery resumes the delivery of queued events if no thread is delivering
 * them
 */
public record Reporting(AnnouncementCounters counters, ConnectTimes connectTimes, Log logger, RateLimitedLog warnings,
		Consumer<Function<GossipClusterService, GossipEvent>> events, Runnable resumeDelivery) {

	/**
	 * Publish an event to the listeners.
	 * @param event creates the event, given the service that is its source
	 */
	public void publish(Function<GossipClusterService, GossipEvent> event) {
		this.events.accept(event);
	}

}
