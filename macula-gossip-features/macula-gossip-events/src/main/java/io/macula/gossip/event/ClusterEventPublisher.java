package io.macula.gossip.event;

import java.util.concurrent.CompletableFuture;

/**
 * Publishes {@link ClusterEvent cluster events} to {@code @EventListener} methods on
 * other nodes and on this one. Delivery is at most once, and in order for each sender.
 * <p>
 * Local listeners run on the publishing thread, and their exceptions reach the caller.
 * After a commit they run on the thread of remote events instead, outside the finished
 * transaction. No method waits for another node. A callback of a future may block, but
 * callbacks then no longer run in order.
 * <p>
 * While this node is joining, events are also held for the nodes that it finds. A future
 * then completes once the target has been found, or after a few seconds. Thread-safe.
 * <p>
 * Before the node starts, an event is held and its future completes at once, with empty
 * lists. Each node queues 8 MiB per destination, 8 MiB while it is joining, and 8 MiB for
 * its own listeners. Further events are lost and reported. A listener that blocks for 10
 * seconds causes a warning with its stack trace. Listeners in child contexts receive
 * events too.
 * <p>
 * Call {@code publishAfterCommit} in the transactional method itself. In an
 * {@code afterCommit} callback, the event can be cancelled if the method has joined an
 * ended or hidden transaction. A rollback to a savepoint cancels the events that were
 * published after it. An inner transaction hides the outer one even if its manager has
 * {@code SYNCHRONIZATION_NEVER}, as Kafka's does.
 *
 * @see ReactiveClusterEventPublisher
 */
public interface ClusterEventPublisher {

	/**
	 * Publish an event to every instance of this application.
	 * @param event the event
	 * @return the outcome, once each node has confirmed the event or counts as
	 * unreachable; it fails with an {@link IllegalStateException} if this node has left
	 * the cluster
	 * @throws IllegalArgumentException if the event's type is not a {@link ClusterEvent},
	 * or the event cannot be serialized or exceeds 1 MiB; no listener is called then
	 */
	CompletableFuture<PublishResult> publish(Object event);

	/**
	 * Publish an event to another application or to all nodes.
	 * @param event the event
	 * @param target the nodes that receive it
	 * @return the outcome, as for {@link #publish(Object)}
	 * @throws IllegalArgumentException as for {@link #publish(Object)}
	 */
	CompletableFuture<PublishResult> publish(Object event, EventTarget target);

	/**
	 * Publish an event to every instance of this application when the current thread's
	 * transaction commits, or at once if there is none. The event does not wait for a
	 * transaction that has ended, or that is around another transaction manager's. A
	 * method that joins an ended transaction publishes when it returns, but its event is
	 * cancelled if that transaction is still rollback-only. So let a transactional
	 * listener publish directly, or through a method with {@code REQUIRES_NEW}.
	 * @param event the event, which is serialized now
	 * @return the outcome, which is cancelled by a rollback or a failed commit; do not
	 * wait for it inside the transaction
	 * @throws IllegalArgumentException as for {@link #publish(Object)}
	 * @throws IllegalStateException if the thread has no transaction and the application
	 * has reactive ones, which need {@code ReactiveClusterEventPublisher}
	 */
	CompletableFuture<PublishResult> publishAfterCommit(Object event);

	/**
	 * Publish an event to another application or to all nodes when the current thread's
	 * transaction commits, or at once if there is none.
	 * @param event the event, which is serialized now
	 * @param target the nodes that receive it
	 * @return the outcome, as for {@link #publishAfterCommit(Object)}
	 * @throws IllegalArgumentException as for {@link #publish(Object)}
	 */
	CompletableFuture<PublishResult> publishAfterCommit(Object event, EventTarget target);

	/**
	 * Accept events of a type from other nodes. The types that {@code @EventListener}
	 * methods declare are accepted without this, as are the subtypes of a sealed one.
	 * @param type a type that is annotated with {@link ClusterEvent}
	 * @throws IllegalArgumentException if it is not, or another type has its name
	 */
	void register(Class<?> type);

}
