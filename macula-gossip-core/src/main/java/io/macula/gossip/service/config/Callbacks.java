package io.macula.gossip.service.config;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.message.MessageObserver;

/**
 * The application's code that a service calls.
 */
public record Callbacks(List<GossipPeerSource> peerSources, MessageObserver observer,
		Supplier<Map<String, String>> metadata, Supplier<Map<String, String>> defaultMetadata,
		UnaryOperator<Map<String, String>> metadataFilter, List<Supplier<List<Consumer<GossipEvent>>>> listeners,
		List<Supplier<List<Consumer<NodeReadinessEvent>>>> readinessListeners, Runnable awaitListeners,
		Runnable beforeStart, Consumer<GossipSettings> beforeSockets) {
}
