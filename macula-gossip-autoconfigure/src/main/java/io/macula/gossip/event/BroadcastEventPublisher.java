package io.macula.gossip.event;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.Internal;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Audience;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.Item;
import io.macula.gossip.broadcast.Receipt;
import io.macula.gossip.broadcast.Receiver;
import io.macula.gossip.broadcast.Statistics;
import io.macula.gossip.broadcast.Transactions;
import io.macula.gossip.support.CheckingConverter;
import io.macula.gossip.support.MissingHints;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.util.Assert;

/**
 * Sends cluster events as JSON, and publishes those of other nodes in this application.
 */
@Internal
public final class BroadcastEventPublisher implements ClusterEventPublisher, Receiver, SmartInitializingSingleton {

	private static final String TYPE_ARGUMENTS = "macula-type-arguments";

	private final Broadcast broadcast;

	private final EventTypes types;

	private final @Nullable GossipMessageConverter converter;

	private final ApplicationEventPublisher local;

	private final @Nullable String application;

	private final Audience instances;

	private final EventObservations observations;

	private final Supplier<Boolean> reactiveTransactions;

	private volatile Consumer<Object> recorder = (event) -> {
	};

	public BroadcastEventPublisher(Broadcast broadcast, EventTypes types, @Nullable GossipMessageConverter converter,
			ApplicationEventPublisher local, @Nullable String application, ObservationRegistry observations,
			Supplier<Boolean> reactiveTransactions) {
		this.reactiveTransactions = reactiveTransactions;
		this.broadcast = broadcast;
		this.types = types;
		this.converter = converter;
		this.local = local;
		this.application = application;
		this.instances = Audience.of(application);
		this.observations = new EventObservations(observations);
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.broadcast.open(this);
	}

	@Override
	public CompletableFuture<PublishResult> publish(Object event) {
		return send(event, serialize(event), instances());
	}

	@Override
	public CompletableFuture<PublishResult> publish(Object event, EventTarget target) {
		return send(event, serialize(event), target.audience());
	}

	@Override
	public CompletableFuture<PublishResult> publishAfterCommit(Object event) {
		return sendAfterCommit(event, instances());
	}

	@Override
	public CompletableFuture<PublishResult> publishAfterCommit(Object event, EventTarget target) {
		return sendAfterCommit(event, target.audience());
	}

	@Override
	public void register(Class<?> type) {
		this.types.register(ResolvableType.forClass(type));
	}

	/**
	 * Pass each published event to the test network.
	 * @param recorder takes the events
	 */
	public void recordWith(Consumer<Object> recorder) {
		this.recorder = recorder;
	}

	private Audience instances() {
		if (this.application == null) {
			this.broadcast.statistics()
				.warn("unnamed", "",
						"This application has no name, so its events reach every other unnamed application. Set spring.application.name.");
		}
		return this.instances;
	}

	private Item serialize(Object event) {
		String name = EventTypes.nameOf(event.getClass());
		Assert.isTrue(this.converter != null,
				() -> "The event '%s' cannot be serialized: add spring-boot-starter-jackson, or define a GossipMessageConverter bean."
					.formatted(name));
		MissingHints.check(event);
		Item item;
		try {
			item = new Item(name, this.converter.write(event), new HashMap<>());
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw new IllegalArgumentException(
					"The event '%s' cannot be serialized to JSON: %s".formatted(name, ex.getMessage()), ex);
		}
		Type type = event.getClass();
		if (event instanceof ResolvableTypeProvider) {
			ResolvableType generic = ResolvableType.forInstance(event);
			item.headers().put(TYPE_ARGUMENTS, EventTypes.argumentsOf(generic));
			type = generic.getType();
		}
		this.broadcast.checkSize(item);
		if (this.converter instanceof CheckingConverter checking) {
			checking.check(type);
		}
		return item;
	}

	private CompletableFuture<PublishResult> sendAfterCommit(Object event, Audience audience) {
		Item item = serialize(event);
		PublishFuture result = new PublishFuture(this.broadcast::confirmSoon);
		if (!Transactions.afterCommit(() -> send(event, item, audience, result, Transactions.isCompleted()),
				() -> result.cancel(false)) && this.reactiveTransactions.get()) {
			this.broadcast.statistics()
				.limitation(
						"ClusterEventPublisher.publishAfterCommit published '%s' at once, because it cannot see a reactive transaction. Use ReactiveClusterEventPublisher.publishAfterCommit, or publish if there is no transaction."
							.formatted(item.name()));
		}
		return result;
	}

	/**
	 * Serialize an event now, and return what publishes it without running a listener on
	 * the calling thread.
	 */
	Runnable prepare(Object event, @Nullable EventTarget target) {
		Item item = serialize(event);
		Audience audience = (target != null) ? target.audience() : instances();
		return () -> send(event, item, audience, new PublishFuture(this.broadcast::confirmSoon), true);
	}

	private CompletableFuture<PublishResult> send(Object event, Item item, Audience audience) {
		PublishFuture result = new PublishFuture(this.broadcast::confirmSoon);
		send(event, item, audience, result, Transactions.isCompleted());
		return result;
	}

	private void send(Object event, Item item, Audience audience, PublishFuture result, boolean afterCommit) {
		EventObservations.run(this.observations.publishing(item.name(), item.headers()), () -> {
			this.recorder.accept(event);
			CompletableFuture<Receipt> sent = this.broadcast.send(item, audience);
			// Only after a commit can the future have callbacks already
			sent.whenCompleteAsync((receipt, failure) -> {
				if (failure != null) {
					result.completeExceptionally(failure);
				}
				else {
					result.complete(new PublishResult(receipt.delivered(), receipt.unreachable()));
				}
			}, (sent.isDone() && result.getNumberOfDependents() == 0) ? Runnable::run : this.broadcast.callbacks());
			result.sent();
			if (audience.includes(this.application)) {
				publishLocally(event, item, afterCommit);
			}
		});
	}

	/**
	 * After a commit, a transactional listener on this thread would join the finished
	 * transaction and lose its changes. A new transaction would need a second connection
	 * while the first is still held, which can exhaust the pool.
	 */
	private void publishLocally(Object event, Item item, boolean afterCommit) {
		NodeName self = this.broadcast.cluster().getNodeName();
		Runnable publish = () -> this.local.publishEvent(new ClusterEventEnvelope<>(this, event, self, true));
		if (afterCommit) {
			this.broadcast.handleLater(item, this.observations.inCurrentScope(publish));
		}
		else {
			publish.run();
		}
	}

	@Override
	public void missed(NodeName sender, long count) {
		this.local.publishEvent(new ClusterEventsMissedEvent(this, sender, count));
	}

	@Override
	public void received(NodeName sender, Item item) {
		Object event = deserialize(sender, item);
		if (event != null) {
			EventObservations.run(this.observations.receiving(item.name(), item.headers(), sender),
					() -> this.local.publishEvent(new ClusterEventEnvelope<>(this, event, sender, false)));
		}
	}

	private @Nullable Object deserialize(NodeName sender, Item item) {
		String arguments = item.headers().getOrDefault(TYPE_ARGUMENTS, "");
		Type type = this.types.find(item.name(), arguments);
		if (type == null && this.types.includes(item.name())) {
			String event = Statistics.quote(item.name() + arguments);
			this.broadcast.statistics()
				.discarded(Statistics.Result.UNKNOWN, event,
						"Ignoring the generic events '%s', first from %s: no @EventListener declares those type arguments. Add one, and let the sender's event implement ResolvableTypeProvider."
							.formatted(event, sender));
			return null;
		}
		if (type == null) {
			this.broadcast.statistics()
				.discarded(Statistics.Result.UNKNOWN, item.name(),
						"Ignoring events named '%s', first from %s: no @EventListener declares a @ClusterEvent of that name. To receive them, add one or call ClusterEventPublisher.register."
							.formatted(Statistics.quote(item.name()), sender));
			return null;
		}
		try {
			Assert.state(this.converter != null, "no JSON converter is available; add spring-boot-starter-jackson");
			return Objects.requireNonNull(this.converter.readLeniently(item.payload(), type), "the JSON is null");
		}
		catch (RuntimeException | StackOverflowError ex) {
			this.broadcast.statistics()
				.discarded(Statistics.Result.UNREADABLE, item.name(),
						"Ignoring events named '%s' that cannot be converted to %s, first from %s: %s"
							.formatted(item.name(), type.getTypeName(), sender, Statistics.quote(ex.getMessage())));
			return null;
		}
	}

}
