package io.macula.gossip.actuate;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.ServiceInternals;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/**
 * {@link MeterBinder} for cluster metrics. Every meter has a {@code cluster} tag.
 * <ul>
 * <li>{@code macula.gossip.announcements}, tagged with {@code direction} and
 * {@code result}</li>
 * <li>{@code macula.gossip.nodes}, tagged with {@code state}</li>
 * <li>{@code macula.gossip.events}, tagged with {@code event}</li>
 * <li>{@code macula.gossip.connect.refusals}, tagged with {@code reason}</li>
 * <li>{@code macula.gossip.problems}</li>
 * <li>{@code macula.gossip.links}, {@code macula.gossip.connect},
 * {@code macula.gossip.connect.failures} and
 * {@code macula.gossip.handshakes.dropped}</li>
 * <li>{@code macula.gossip.events.waiting}, {@code macula.gossip.events.dropped} and
 * {@code macula.gossip.messages.dropped}</li>
 * </ul>
 * <p>
 * Events are counted before other listeners receive them.
 */
public class GossipMetrics implements MeterBinder, ApplicationListener<GossipEvent>, Ordered {

	private final List<GossipClusterService> services;

	private final Map<EventKey, LongAdder> events = new ConcurrentHashMap<>();

	private final Map<DepartureKey, LongAdder> departures = new ConcurrentHashMap<>();

	/**
	 * Create a binder.
	 * @param services the services to measure
	 */
	public GossipMetrics(Collection<GossipClusterService> services) {
		this.services = List.copyOf(services);
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.services.forEach((service) -> bindTo(registry, service));
	}

	@Override
	public void onApplicationEvent(GossipEvent event) {
		counter(event.getCluster(), event.getKind()).increment();
		// With STOPPED, this node is the one that has left
		if (event instanceof NodeDownEvent down && down.getReason() != NodeDownReason.STOPPED && !wasVisitor(down)) {
			departures(down.getCluster(), down.isGraceful()).increment();
		}
	}

	private boolean wasVisitor(NodeDownEvent event) {
		return this.services.stream()
			.anyMatch((service) -> ServiceInternals.of(service)
				.departureOf(event)
				.cause() == Departure.Cause.END_OF_VISIT);
	}

	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	private void bindTo(MeterRegistry registry, GossipClusterService service) {
		Tags tags = Tags.of("cluster", service.getCluster());
		for (AnnouncementResult result : AnnouncementResult.values()) {
			FunctionCounter
				.builder("macula.gossip.announcements", service, (source) -> source.getAnnouncementCount(result))
				.description("Announcements sent and received, by result")
				.tags(tags.and("direction", lowerCase(result.direction()), "result", lowerCase(result)))
				.register(registry);
		}
		for (NodeState state : NodeState.values()) {
			Gauge.builder("macula.gossip.nodes", service, (source) -> count(source, state))
				.description("Known nodes other than this one, by state")
				.tags(tags.and("state", lowerCase(state)))
				.register(registry);
		}
		Gauge.builder("macula.gossip.problems", service, (source) -> source.getStatus().problems().size())
			.description("Local faults, including those that leave health UP")
			.tags(tags)
			.register(registry);
		Gauge.builder("macula.gossip.links", service, (source) -> links(source).count())
			.description("Open links to other nodes")
			.tags(tags)
			.register(registry);
		Gauge
			.builder("macula.gossip.links.unencrypted", service,
					(source) -> links(source).filter((node) -> !source.isEncrypted(node)).count())
			.description("Open links that are in clear")
			.tags(tags)
			.register(registry);
		FunctionTimer
			.builder("macula.gossip.connect", service, (source) -> source.getLinkStatistics().succeeded(),
					(source) -> source.getLinkStatistics().time().toNanos(), TimeUnit.NANOSECONDS)
			.description("Duration of successful connection attempts")
			.tags(tags)
			.register(registry);
		FunctionCounter
			.builder("macula.gossip.connect.failures", service, (source) -> source.getLinkStatistics().failed())
			.description("Failed connection attempts")
			.tags(tags)
			.register(registry);
		for (ConnectRefusal reason : ConnectRefusal.values()) {
			FunctionCounter
				.builder("macula.gossip.connect.refusals", service,
						(source) -> source.getLinkStatistics().refused().getOrDefault(reason, 0L))
				.description("Discovered nodes that were not dialled, by reason")
				.tags(tags.and("reason", lowerCase(reason)))
				.register(registry);
		}
		FunctionCounter
			.builder("macula.gossip.handshakes.dropped", service,
					(source) -> source.getLinkStatistics().droppedHandshakes())
			.description("Inbound connections closed because too many handshakes were in progress")
			.tags(tags)
			.register(registry);
		Gauge.builder("macula.gossip.events.waiting", service, (source) -> source.getEventStatistics().waiting())
			.description("Events waiting for a listener")
			.tags(tags)
			.register(registry);
		FunctionCounter
			.builder("macula.gossip.events.dropped", service, (source) -> source.getEventStatistics().dropped())
			.description("Events dropped because the queue was full")
			.tags(tags)
			.register(registry);
		FunctionCounter
			.builder("macula.gossip.messages.dropped", service, (source) -> source.getMessageStatistics().dropped())
			.description("Messages dropped because of a handler's queue limits")
			.tags(tags)
			.register(registry);
		for (boolean graceful : List.of(true, false)) {
			FunctionCounter
				.builder("macula.gossip.departures", departures(service.getCluster(), graceful), LongAdder::sum)
				.description("Other nodes that went down, by whether they said that they were leaving")
				.tags(tags.and("graceful", String.valueOf(graceful)))
				.register(registry);
		}
		for (GossipEvent.Kind kind : GossipEvent.Kind.values()) {
			FunctionCounter.builder("macula.gossip.events", counter(service.getCluster(), kind), LongAdder::sum)
				.description("Events delivered to listeners")
				.tags(tags.and("event", lowerCase(kind)))
				.register(registry);
		}
	}

	private static Stream<NodeName> links(GossipClusterService service) {
		boolean linked = service.getStatus().connectionMode() == ConnectionMode.DISTRIBUTION;
		return linked ? service.getConnected().stream() : Stream.empty();
	}

	private LongAdder counter(String cluster, GossipEvent.Kind kind) {
		return this.events.computeIfAbsent(new EventKey(cluster, kind), (key) -> new LongAdder());
	}

	private LongAdder departures(String cluster, boolean graceful) {
		return this.departures.computeIfAbsent(new DepartureKey(cluster, graceful), (key) -> new LongAdder());
	}

	private static double count(GossipClusterService service, NodeState state) {
		return service.getNodes().stream().filter((node) -> node.state() == state).count();
	}

	private static String lowerCase(Enum<?> value) {
		return value.name().toLowerCase(Locale.ROOT);
	}

	private record DepartureKey(String cluster, boolean graceful) {

	}

	private record EventKey(String cluster, GossipEvent.Kind kind) {

	}

}
