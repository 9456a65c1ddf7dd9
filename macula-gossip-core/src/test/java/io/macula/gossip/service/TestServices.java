package io.macula.gossip.service;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.service.config.GossipSettings;

/**
 * Lets tests in other packages call the package-private constructor of
 * {@link MulticastGossipClusterService}.
 */
public final class TestServices {

	private TestServices() {
	}

	public static GossipClusterService of(GossipSettings settings) {
		return new MulticastGossipClusterService(settings);
	}

}
