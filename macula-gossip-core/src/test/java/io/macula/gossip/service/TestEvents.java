package io.macula.gossip.service;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeDiscoveredEvent;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;

import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Events of a cluster that is called {@code test}.
 */
public final class TestEvents {

	private static final GossipClusterService SOURCE = mock();

	static {
		given(SOURCE.getCluster()).willReturn("test");
	}

	private TestEvents() {
	}

	public static GossipEvent up(String name) {
		return new NodeUpEvent(SOURCE, node(name));
	}

	public static GossipEvent down(String name) {
		return new NodeDownEvent(SOURCE, node(name), NodeDownReason.LINK_CLOSED);
	}

	public static GossipEvent discovered(String name) {
		return new NodeDiscoveredEvent(SOURCE, node(name));
	}

	public static GossipEvent metadata(String name) {
		return new NodeMetadataEvent(SOURCE, node(name));
	}

	private static GossipNode node(String name) {
		return GossipNode.builder(NodeName.of(name)).build();
	}

}
