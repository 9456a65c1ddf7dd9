package io.macula.gossip.test;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.beam.GossipPhoenixPubSub;
import io.macula.gossip.beam.PhoenixMessage;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.etf.Term;
import io.macula.gossip.event.BroadcastEventPublisher;
import io.macula.gossip.event.EventTypes;
import io.macula.gossip.feature.LeaderOverride;
import io.macula.gossip.support.context.ContextDestruction;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.util.Assert;

/**
 * The test network's access to the cluster events and leadership of its applications.
 */
final class Integrations {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final Set<Broadcast> broadcasts = new CopyOnWriteArraySet<>();

	private final List<Object> published = new CopyOnWriteArrayList<>();

	private final Set<LeaderOverride> leaderships = new CopyOnWriteArraySet<>();

	private final Set<GossipPhoenixPubSub> pubSubs = new CopyOnWriteArraySet<>();

	private final List<PhoenixMessage<Object>> phoenixBroadcasts = new CopyOnWriteArrayList<>();

	private volatile @Nullable GossipMessageConverter converter;

	void attach(ApplicationContext context) {
		for (LeaderOverride leadership : context.getBeansOfType(LeaderOverride.class).values()) {
			// An election would end at a time that the test does not control
			if (this.leaderships.add(leadership)) {
				leadership.override(false);
			}
		}
		this.broadcasts.addAll(context.getBeansOfType(Broadcast.class).values());
		// A test expects a node to get only what is published after it has joined
		this.broadcasts.forEach(Broadcast::skipJoining);
		context.getBeansOfType(BroadcastEventPublisher.class)
			.values()
			.forEach((publisher) -> publisher.recordWith(this.published::add));
		this.pubSubs.addAll(context.getBeansOfType(GossipPhoenixPubSub.class).values());
		this.pubSubs.forEach((pubSub) -> pubSub.recordWith(this.phoenixBroadcasts::add));
		context.getBeanProvider(GossipMessageConverter.class).ifUnique((converter) -> this.converter = converter);
		detachOnDestruction(context, LeaderOverride.class, this.leaderships);
		detachOnDestruction(context, Broadcast.class, this.broadcasts);
		detachOnDestruction(context, GossipPhoenixPubSub.class, this.pubSubs);
	}

	private static <T> void detachOnDestruction(ApplicationContext context, Class<T> type, Set<T> attached) {
		Collection<T> beans = context.getBeansOfType(type).values();
		ContextDestruction.register(context, () -> attached.removeAll(beans));
	}

	List<Object> published() {
		return List.copyOf(this.published);
	}

	void clearRecordings() {
		this.published.clear();
		this.phoenixBroadcasts.clear();
	}

	List<PhoenixMessage<Object>> phoenixBroadcasts() {
		return List.copyOf(this.phoenixBroadcasts);
	}

	void deliver(PhoenixMessage<?> message) {
		Assert.state(!this.pubSubs.isEmpty(), "Phoenix.PubSub is not configured; set macula.gossip.phoenix.pubsub");
		try {
			for (GossipPhoenixPubSub pubSub : this.pubSubs) {
				pubSub.deliver(message, TIMEOUT);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	void grantLeadership() {
		Assert.state(!this.leaderships.isEmpty(), "Leadership is disabled; set macula.gossip.leader.enabled=true");
		this.leaderships.iterator().next().override(true);
	}

	void revokeLeadership() {
		this.leaderships.forEach((leadership) -> leadership.override(false));
	}

	/**
	 * Return the message that carries an event.
	 */
	Term message(Object event) {
		String name = EventTypes.nameOf(event.getClass());
		GossipMessageConverter converter = this.converter;
		Assert.state(converter != null, "Cluster events need a JSON converter; add spring-boot-starter-jackson");
		return BatchFormat.single(new Item(name, converter.write(event)));
	}

	/**
	 * Send the events that would otherwise wait for a timer.
	 */
	void flush() {
		this.broadcasts.forEach(Broadcast::confirmSoon);
	}

	/**
	 * Wait until the listeners have processed all received events.
	 */
	void awaitIdle() throws InterruptedException {
		for (Broadcast broadcast : this.broadcasts) {
			broadcast.awaitIdle(TIMEOUT);
		}
	}

	boolean isBroadcast(String process) {
		return this.broadcasts.stream().anyMatch((broadcast) -> broadcast.channel().process().equals(process));
	}

}
