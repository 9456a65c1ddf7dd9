package io.macula.gossip.service;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.service.config.GossipSettings;

/**
 * Gives tests in other packages the service's package-private constructor.
 */
public final class TestServices {

	private TestServices() {
	}

	public static GossipClusterService of(GossipSettings settings) {
		return new MulticastGossipClusterService(settings);
	}

}
