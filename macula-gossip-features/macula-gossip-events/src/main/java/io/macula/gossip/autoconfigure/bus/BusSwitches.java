package io.macula.gossip.autoconfigure.bus;

import java.util.List;

import io.macula.gossip.autoconfigure.condition.FeatureSwitch;

/**
 * The setting that decides whether the beans for Spring Cloud Bus exist.
 */
final class BusSwitches implements FeatureSwitch.Source {

	@Override
	public List<FeatureSwitch> switches() {
		return List.of(FeatureSwitch.ofSpringCloud("spring.cloud.bus.enabled"));
	}

}
