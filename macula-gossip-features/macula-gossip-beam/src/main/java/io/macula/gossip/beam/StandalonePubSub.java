package io.macula.gossip.beam;

import java.util.List;

import io.macula.gossip.Internal;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The {@link PhoenixPubSub} bean of a standalone instance that names no PubSub. It
 * reaches no node. Thread-safe.
 */
@Internal
public class StandalonePubSub implements PhoenixPubSub {

	@Override
	public List<NodeName> broadcast(String topic, @Nullable Object payload) {
		return List.of();
	}

	@Override
	public List<NodeName> broadcast(String topic, String tag, @Nullable Object payload) {
		return List.of();
	}

	@Override
	public List<NodeName> broadcastToChannel(String topic, String event, Object payload) {
		return List.of();
	}

}
