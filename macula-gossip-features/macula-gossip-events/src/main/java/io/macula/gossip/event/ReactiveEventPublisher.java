package io.macula.gossip.event;

import java.util.function.Supplier;

import io.macula.gossip.Internal;
import io.macula.gossip.reactive.ReactiveTransactions;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Passes events to a {@link ClusterEventPublisher} after a reactive commit.
 */
@Internal
public final class ReactiveEventPublisher implements ReactiveClusterEventPublisher {

	private final Supplier<ClusterEventPublisher> events;

	public ReactiveEventPublisher(Supplier<ClusterEventPublisher> events) {
		this.events = events;
	}

	@Override
	public Mono<Void> publishAfterCommit(Object event) {
		return Mono.defer(() -> ReactiveTransactions.afterCommit(prepare(event, null)));
	}

	@Override
	public Mono<Void> publishAfterCommit(Object event, EventTarget target) {
		return Mono.defer(() -> ReactiveTransactions.afterCommit(prepare(event, target)));
	}

	private Runnable prepare(Object event, @Nullable EventTarget target) {
		ClusterEventPublisher events = this.events.get();
		if (events instanceof BroadcastEventPublisher own) {
			return own.prepare(event, target);
		}
		return (target != null) ? () -> events.publish(event, target) : () -> events.publish(event);
	}

}
