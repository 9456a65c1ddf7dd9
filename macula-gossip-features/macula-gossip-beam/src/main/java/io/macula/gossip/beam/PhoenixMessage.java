package io.macula.gossip.beam;

import org.jspecify.annotations.Nullable;

/**
 * A Phoenix.PubSub broadcast with its topic.
 *
 * @param <T> the payload's type
 * @param topic the topic
 * @param event the tag of a tuple such as <code>{:order_paid, order}</code>, the event of
 * a channel broadcast, or {@code null}
 * @param payload the payload, without that envelope
 */
public record PhoenixMessage<T>(String topic, @Nullable String event, @Nullable T payload) {

}
