package io.macula.gossip.event;

import java.lang.reflect.Type;
import java.util.Objects;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.order.EventOrder;
import io.macula.gossip.broadcast.receive.Receiver;
import io.macula.gossip.support.conversion.DeferredConverter;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.Assert;

/**
 * Publishes the cluster events of other nodes in this application. Used by the channel's
 * thread.
 */
final class EventReceiver implements Receiver {

	static final String TYPE_ARGUMENTS = "macula-type-arguments";

	private final ClusterEventPublisher source;

	private final Statistics statistics;

	private final EventOrder order;

	private final EventTypes types;

	private final @Nullable GossipMessageConverter converter;

	private final ApplicationEventPublisher local;

	private final EventObservations observations;

	EventReceiver(ClusterEventPublisher source, Broadcast broadcast, EventTypes types,
			@Nullable GossipMessageConverter converter, ApplicationEventPublisher local,
			EventObservations observations) {
		this.source = source;
		this.statistics = broadcast.statistics();
		this.order = broadcast.order();
		this.types = types;
		this.converter = converter;
		this.local = local;
		this.observations = observations;
	}

	@Override
	public void missed(NodeName sender, long count) {
		this.local.publishEvent(new ClusterEventsMissedEvent(this.source, sender, count));
	}

	@Override
	public void mayHaveMissed(NodeName sender) {
		this.local.publishEvent(new ClusterEventsMissedEvent(this.source, sender));
	}

	@Override
	public void missedWhileStarting(NodeName sender) {
		this.local.publishEvent(ClusterEventsMissedEvent.whileStarting(this.source, sender));
	}

	@Override
	public void received(NodeName sender, Item item) {
		this.order.await(sender, item);
		Object event = deserialize(sender, item);
		if (event != null) {
			// An enum constant or an object without state may be a singleton, which the
			// application publishes too
			if (!(event instanceof Enum) && item.payload().length > "{}".length()) {
				HandledEvents.received(event);
			}
			EventObservations
				.run(this.observations.receiving(item.name(), item.headers(), sender), () -> HandledEvents.during(event,
						() -> this.local.publishEvent(new ClusterEventEnvelope<>(this.source, event, sender, false))));
		}
	}

	private @Nullable Object deserialize(NodeName sender, Item item) {
		String arguments = item.headers().getOrDefault(TYPE_ARGUMENTS, "");
		Type type = this.types.find(item.name(), arguments);
		if (type == null && this.types.includes(item.name())) {
			String event = LogText.sanitize(item.name() + arguments);
			this.statistics.discarded(Statistics.Result.UNKNOWN, event,
					"Ignoring the generic events '%s', first from %s: no @EventListener declares those type arguments. Add one, and let the sender's event implement ResolvableTypeProvider."
						.formatted(event, sender));
			return null;
		}
		if (type == null) {
			this.statistics.discarded(Statistics.Result.UNKNOWN, item.name(),
					"Ignoring events named '%s', first from %s: no @EventListener declares a @ClusterEvent of that name. To receive them, add one or call ClusterEventPublisher.register."
						.formatted(LogText.sanitize(item.name()), sender));
			return null;
		}
		try {
			GossipMessageConverter converter = DeferredConverter.resolve(this.converter);
			Assert.state(converter != null, "no JSON converter is available; add spring-boot-starter-jackson");
			return Objects.requireNonNull(converter.readLeniently(item.payload(), type), "the JSON is null");
		}
		catch (RuntimeException | StackOverflowError ex) {
			this.statistics.discarded(Statistics.Result.UNREADABLE, item.name(),
					"Ignoring events named '%s' that cannot be converted to %s, first from %s: %s"
						.formatted(item.name(), type.getTypeName(), sender, LogText.sanitize(LogText.messageOf(ex))));
			missed(sender, 1);
			return null;
		}
	}

}
