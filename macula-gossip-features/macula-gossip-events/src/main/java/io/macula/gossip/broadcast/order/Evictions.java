package io.macula.gossip.broadcast.order;

import io.macula.gossip.NodeName;
import io.macula.gossip.feature.Audience;
import org.jspecify.annotations.Nullable;

/**
 * The cache's side of the ordering: the evictions that an event must not overtake.
 * Thread-safe.
 */
public interface Evictions {

	/**
	 * Return the instances that get them.
	 */
	Audience audience();

	/**
	 * Make and send now what this thread's cached methods and transaction will evict when
	 * they end.
	 */
	void sendOwed();

	/**
	 * Return the latch of a cached method on this thread whose eviction key depends on
	 * its result, or {@code null} if there is none.
	 */
	@Nullable DeferredSends awaitingResult();

	/**
	 * Return how many have been sent.
	 */
	long count();

	/**
	 * Return the position after those that have been sent.
	 */
	Position position();

	/**
	 * Wait for a limited time until another node's evictions have been applied here.
	 * @param arrivedAt the {@link System#nanoTime()} at which the event arrived, from
	 * which the time counts
	 * @return whether they have
	 */
	boolean await(NodeName sender, Position position, long arrivedAt);

}
