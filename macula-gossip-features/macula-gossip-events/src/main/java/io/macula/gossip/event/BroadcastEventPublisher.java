package io.macula.gossip.event;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.Internal;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.order.Transactions;
import io.macula.gossip.broadcast.send.Receipt;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.reactive.ReactiveTransactions;
import io.macula.gossip.support.conversion.CheckingConverter;
import io.macula.gossip.support.conversion.DeferredConverter;
import io.macula.gossip.support.conversion.MissingHints;
import io.macula.gossip.support.logging.LogText;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.util.Assert;

/**
 * Sends cluster events as JSON, and publishes them in this application too.
 */
@Internal
public final class BroadcastEventPublisher implements ClusterEventPublisher, SmartInitializingSingleton {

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
			ApplicationEventPublisher local, @Nullable String application, Supplier<ObservationRegistry> observations,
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
		this.broadcast
			.open(new EventReceiver(this, this.broadcast, this.types, this.converter, this.local, this.observations));
	}

	@Override
	public CompletableFuture<PublishResult> publish(Object event) {
		return send(event, instances());
	}

	@Override
	public CompletableFuture<PublishResult> publish(Object event, EventTarget target) {
		return send(event, target.audience());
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
		this.broadcast.startThreads();
	}

	/**
	 * Pass each published event to the test network.
	 * @param recorder takes the events
	 */
	public void recordWith(Consumer<Object> recorder) {
		this.recorder = recorder;
	}

	private Audience instances() {
		if (this.application == null && !this.broadcast.isStandalone()) {
			this.broadcast.statistics()
				.warn("unnamed", "",
						"This application has no name, so its events reach every other unnamed application. Set spring.application.name.");
		}
		return this.instances;
	}

	private Item serialize(Object event, Audience audience) {
		String name = EventTypes.nameOf(event.getClass());
		GossipMessageConverter converter = DeferredConverter.resolve(this.converter);
		Assert.isTrue(converter != null,
				() -> "The event '%s' cannot be serialized: add spring-boot-starter-jackson, or define a GossipMessageConverter bean."
					.formatted(name));
		MissingHints.check(event);
		Item item;
		try {
			item = new Item(name, converter.write(event), new HashMap<>());
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw new IllegalArgumentException(
					"The event '%s' cannot be serialized to JSON: %s".formatted(name, LogText.messageOf(ex)), ex);
		}
		Type type = event.getClass();
		if (event instanceof ResolvableTypeProvider) {
			ResolvableType generic = ResolvableType.forInstance(event);
			item.headers().put(EventReceiver.TYPE_ARGUMENTS, EventTypes.argumentsOf(generic));
			type = generic.getType();
		}
		this.broadcast.startThreads();
		this.broadcast.checkSize(item);
		this.broadcast.checkForBeamNodes(item, audience);
		if (converter instanceof CheckingConverter checking && !this.broadcast.isStandalone()) {
			checking.check(type);
		}
		return item;
	}

	private CompletableFuture<PublishResult> sendAfterCommit(Object event, Audience audience) {
		Item item = serialize(event, audience);
		PublishFuture result = new PublishFuture(this.broadcast::confirmSoon);
		Assert.state(Transactions.isActive() || !this.reactiveTransactions.get(),
				() -> "The event '%s' was not published: this thread has no transaction, and ClusterEventPublisher cannot see a reactive one. Use ReactiveClusterEventPublisher.publishAfterCommit, or publish if there is no transaction."
					.formatted(item.name()));
		Transactions.afterCommit(() -> send(event, item, audience, result, Local.ofThisThread()),
				() -> result.cancel(false));
		return result;
	}

	/**
	 * Serialize an event now, and return what publishes it without running a listener on
	 * the calling thread.
	 */
	Runnable prepare(Object event, @Nullable EventTarget target) {
		Audience audience = (target != null) ? target.audience() : instances();
		Item item = serialize(event, audience);
		return () -> send(event, item, audience, new PublishFuture(this.broadcast::confirmSoon), Local.LATER);
	}

	/**
	 * Send an event that Spring's publisher has taken to the other instances, after the
	 * commit if there is a transaction.
	 * @param source the source of Spring's event, which can name a reactive transaction
	 */
	void publishElsewhere(Object event, Object source) {
		if (this.broadcast.isStandalone()) {
			return;
		}
		Audience audience = instances();
		Item item = serialize(event, audience);
		Runnable send = () -> send(event, item, audience, new PublishFuture(this.broadcast::confirmSoon), Local.NONE);
		if (Transactions.isActive() || !this.reactiveTransactions.get()
				|| !ReactiveTransactions.afterCommitOf(source, send)) {
			Transactions.afterCommit(send, () -> {
			});
		}
	}

	private CompletableFuture<PublishResult> send(Object event, Audience audience) {
		Item item = serialize(event, audience);
		PublishFuture result = new PublishFuture(this.broadcast::confirmSoon);
		send(event, item, audience, result, Local.ofThisThread());
		return result;
	}

	private void send(Object event, Item item, Audience audience, PublishFuture result, Local listeners) {
		EventObservations.run(this.observations.publishing(item.name(), item.headers()), () -> {
			this.recorder.accept(event);
			boolean here = listeners != Local.NONE && audience.includes(this.application);
			boolean afterCommit = listeners == Local.LATER;
			Runnable local = () -> HandledEvents.during(event, () -> this.local
				.publishEvent(new ClusterEventEnvelope<>(this, event, this.broadcast.cluster().getNodeName(), true)));
			// After a commit, a transactional listener on this thread would join the
			// finished transaction and lose its changes. A new transaction would need a
			// second connection while the first is still held, which can exhaust the
			// pool.
			Runnable later = (here && afterCommit) ? this.observations.inCurrentScope(local) : null;
			this.broadcast.order().send(item, () -> {
				sendToOthers(item, audience, result);
				result.sent();
				if (later != null) {
					this.broadcast.handleLater(item, later);
				}
			}, result::beforeWaiting, result::isCombined);
			if (here && !afterCommit) {
				local.run();
			}
		});
	}

	private void sendToOthers(Item item, Audience audience, PublishFuture result) {
		CompletableFuture<Receipt> sent = this.broadcast.send(item, audience);
		// Only a deferred event's future can have callbacks already
		sent.whenCompleteAsync((receipt, failure) -> {
			if (failure != null) {
				result.completeExceptionally(failure);
			}
			else {
				result.complete(new PublishResult(receipt.delivered(), receipt.unreachable()));
			}
		}, (sent.isDone() && result.getNumberOfDependents() == 0) ? Runnable::run : this.broadcast.callbacks());
	}

	/**
	 * When this instance's listeners get an event.
	 */
	private enum Local {

		NOW, LATER, NONE;

		static Local ofThisThread() {
			return Transactions.isCompleted() ? LATER : NOW;
		}

	}

}
