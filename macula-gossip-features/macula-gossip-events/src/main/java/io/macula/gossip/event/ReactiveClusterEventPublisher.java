package io.macula.gossip.event;

import reactor.core.publisher.Mono;

/**
 * Publishes {@link ClusterEvent cluster events} after a reactive transaction, such as
 * R2DBC's, has committed. The bean exists if Reactor and Spring's transaction support are
 * present. Local listeners run on the thread of remote events. Thread-safe.
 */
public interface ReactiveClusterEventPublisher {

	/**
	 * Publish an event to every instance of this application when the subscriber's
	 * transaction commits, or on subscription if there is none. A rollback, a failed
	 * commit or a failed {@code afterCommit} callback drops the event. A rollback to a
	 * savepoint does not, because Spring does not report it.
	 * @param event the event, which is serialized on subscription
	 * @return completes once the event is registered, without waiting for the commit. It
	 * fails with an {@link IllegalArgumentException} for an event that
	 * {@link ClusterEventPublisher#publish(Object)} refuses.
	 */
	Mono<Void> publishAfterCommit(Object event);

	/**
	 * Publish an event to another application or to all nodes when the subscriber's
	 * transaction commits, or on subscription if there is none.
	 * @param event the event, which is serialized on subscription
	 * @param target the nodes that receive it
	 * @return as for {@link #publishAfterCommit(Object)}
	 */
	Mono<Void> publishAfterCommit(Object event, EventTarget target);

}
