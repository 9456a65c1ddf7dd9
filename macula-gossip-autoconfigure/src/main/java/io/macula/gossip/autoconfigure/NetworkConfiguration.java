package io.macula.gossip.autoconfigure;

import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.service.ServiceHooks;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;

/**
 * What the network needs beyond the properties' values: the application's peer sources,
 * its SSL bundle, and EPMD for Phoenix.
 */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
class NetworkConfiguration {

	@Bean
	BuilderPart gossipNetworkPart(GossipProperties properties, ObjectProvider<GossipPeerSource> peerSources,
			ObjectProvider<SslBundles> sslBundles) {
		return (builder) -> {
			builder.peerSources(peerSources.orderedStream().toList());
			String pubSub = properties.getPhoenix().getPubsub();
			if (pubSub != null && !pubSub.equalsIgnoreCase("false")) {
				ServiceHooks.usePhoenix(builder);
			}
			DistributionProperties.Ssl ssl = properties.getDistribution().getSsl();
			if (ssl.getBundle() != null && !properties.isStandalone()) {
				BundleTls tls = new BundleTls(ssl.getBundle(), sslBundles.getIfAvailable(), ssl.isVerifyHost());
				builder.links((links) -> links.followTls(tls));
			}
		};
	}

}
