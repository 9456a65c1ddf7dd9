package io.macula.gossip.autoconfigure.cloud;

import java.util.List;

import io.macula.gossip.autoconfigure.condition.FeatureSwitch;

/**
 * The settings that decide which beans for service discovery exist.
 */
final class DiscoverySwitches implements FeatureSwitch.Source {

	static final String DISCOVERY = "macula.gossip.discovery.enabled";

	static final String HEALTH_GROUP = "macula.gossip.discovery.health-group";

	@Override
	public List<FeatureSwitch> switches() {
		return List.of(FeatureSwitch.ofFlag(DISCOVERY, true), FeatureSwitch.ofText(HEALTH_GROUP),
				FeatureSwitch.ofSpringCloud("spring.cloud.discovery.enabled"),
				FeatureSwitch.ofSpringCloud("spring.cloud.discovery.blocking.enabled"),
				FeatureSwitch.ofSpringCloud("spring.cloud.discovery.reactive.enabled"),
				FeatureSwitch.ofSpringCloud("spring.cloud.discovery.client.health-indicator.enabled"));
	}

}
