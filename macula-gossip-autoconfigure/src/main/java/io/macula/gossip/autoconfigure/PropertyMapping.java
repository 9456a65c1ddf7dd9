package io.macula.gossip.autoconfigure;

import io.macula.gossip.service.GossipClusterBuilder;

/**
 * Maps {@link GossipProperties} onto a builder.
 */
final class PropertyMapping {

	private PropertyMapping() {
	}

	static void apply(GossipProperties properties, GossipClusterBuilder builder) {
		builder.autoStartup(properties.isAutoStartup())
			.standalone(properties.isStandalone())
			.addr(properties.getAddr())
			.port(properties.getPort())
			.interval(properties.getInterval())
			.ttl(properties.getTtl())
			.secret(properties.getSecret())
			.acceptedSecrets(properties.getAcceptedSecrets())
			.environment(properties.getEnvironment())
			.nodeName(properties.getNodeName())
			.interfaces(properties.getInterfaces())
			.peers(properties.getPeers())
			.peerExchange(properties.isPeerExchange())
			.erlangNodes(properties.getErlangNodes())
			.advertisedHost(properties.getAdvertisedHost())
			.advertisedPort(properties.getAdvertisedPort())
			.maxNodes(properties.getMaxNodes())
			.failureDetection(properties.getFailureDetection())
			.connectionMode(properties.getConnectionMode())
			.protocol(properties.getProtocol())
			.links(properties.getDistribution());
		Boolean trust = properties.getTrustOpenCluster();
		if (trust != null) {
			builder.trustOpenCluster(trust);
		}
	}

}
