package io.macula.gossip.beam;

import java.util.List;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts to the subscribers of Phoenix.PubSub, and to the {@link PhoenixListener
 * listeners} of other JVM nodes. As in Phoenix, delivery is not confirmed. In this node's
 * first intervals, a broadcast is also held for the nodes that link later. A record or
 * other object becomes a map with atom keys in snake case. Thread-safe; no method blocks.
 * <p>
 * Up to 8 MiB of broadcasts are held, and a shutdown waits for them. A broadcast that
 * reaches no Elixir node is logged and counted as {@code unreachable}. A node that
 * returns is linked within two intervals, and its PubSub is joined within a second after
 * it starts. A push sends a {@code BigDecimal} as a string, and a binary push needs
 * clients with version 2 of the channel protocol.
 * <p>
 * Each listener has its own thread and queue. The queues share a sixth of the heap, at
 * most 64 MiB, and one can take half of that. A message that finds the queue full,
 * exceeds the memory limit or does not fit the parameter is logged, and counted in
 * {@code macula.gossip.broadcasts}. An application without listeners receives no
 * broadcasts.
 */
public interface PhoenixPubSub {

	/**
	 * Broadcast a payload.
	 * @param topic the topic
	 * @param payload the payload
	 * @return the nodes for which it was queued
	 * @throws IllegalArgumentException if the payload cannot be converted or is too large
	 */
	List<NodeName> broadcast(String topic, @Nullable Object payload);

	/**
	 * Broadcast the tuple <code>{tag, payload}</code>.
	 * @param topic the topic
	 * @param tag a constant, which becomes an atom
	 * @param payload the payload
	 * @return the nodes for which it was queued
	 * @throws IllegalArgumentException if the payload cannot be converted or is too large
	 */
	List<NodeName> broadcast(String topic, String tag, @Nullable Object payload);

	/**
	 * Push to the clients of a channel, as {@code Endpoint.broadcast} does.
	 * @param topic the channel's topic
	 * @param event the event
	 * @param payload a record, another object or a map, or a {@code byte[]} for a binary
	 * push
	 * @return the nodes for which it was queued
	 * @throws IllegalArgumentException if Phoenix could not encode the payload as JSON,
	 * or it is too large
	 */
	List<NodeName> broadcastToChannel(String topic, String event, Object payload);

}
