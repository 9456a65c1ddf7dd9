package io.macula.gossip.feature;

import java.util.List;

import io.macula.gossip.GossipClusterService;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.SimpleAutowireCandidateResolver;

/**
 * Finds the services that Actuator reports on.
 */
public final class ClusterServices {

	private ClusterServices() {
	}

	/**
	 * Return the services that can be injected, without the mocks that have no name.
	 */
	public static List<GossipClusterService> in(ConfigurableListableBeanFactory beans) {
		return SimpleAutowireCandidateResolver.resolveAutowireCandidates(beans, GossipClusterService.class)
			.values()
			.stream()
			.filter((service) -> FeatureNode.of(service).name().isPresent())
			.toList();
	}

}
