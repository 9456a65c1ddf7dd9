package io.macula.gossip.autoconfigure.hazelcast;

import java.util.List;

import io.macula.gossip.autoconfigure.condition.FeatureSwitch;

/**
 * The setting that decides whether the beans for Hazelcast exist.
 */
final class HazelcastSwitches implements FeatureSwitch.Source {

	static final String HAZELCAST = "macula.gossip.hazelcast.enabled";

	@Override
	public List<FeatureSwitch> switches() {
		return List.of(FeatureSwitch.ofFlag(HAZELCAST, false));
	}

}
