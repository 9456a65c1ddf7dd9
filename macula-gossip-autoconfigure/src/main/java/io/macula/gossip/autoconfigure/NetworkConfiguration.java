package io.macula.gossip.autoconfigure;

import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.autoconfigure.condition.FeatureSwitch;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.ServiceHooks;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;

/**
 * What the network needs beyond the properties' values: the application's peer sources,
 * its SSL bundle, and EPMD for Phoenix.
 */
class NetworkConfiguration implements BuilderPart {

	private final GossipProperties properties;

	private final Environment environment;

	private final ObjectProvider<GossipPeerSource> peerSources;

	private final ObjectProvider<SslBundles> sslBundles;

	NetworkConfiguration(GossipProperties properties, Environment environment,
			ObjectProvider<GossipPeerSource> peerSources, ObjectProvider<SslBundles> sslBundles) {
		this.properties = properties;
		this.environment = environment;
		this.peerSources = peerSources;
		this.sslBundles = sslBundles;
	}

	@Override
	public void addTo(GossipClusterBuilder builder) {
		builder.peerSources(this.peerSources.orderedStream().toList());
		if (FeatureSwitch.PHOENIX.isOn(this.environment)) {
			ServiceHooks.usePhoenix(builder);
		}
		DistributionProperties.Ssl ssl = this.properties.getDistribution().getSsl();
		if (ssl.getBundle() != null && !this.properties.isStandalone()) {
			BundleTls tls = new BundleTls(ssl.getBundle(), this.sslBundles.getIfAvailable(), ssl.isVerifyHost());
			builder.links((links) -> links.followTls(tls));
		}
	}

}
