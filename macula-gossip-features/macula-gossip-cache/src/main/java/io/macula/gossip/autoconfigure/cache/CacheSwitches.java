package io.macula.gossip.autoconfigure.cache;

import java.util.List;

import io.macula.gossip.autoconfigure.condition.FeatureSwitch;

/**
 * The settings that decide which beans for caches exist.
 */
final class CacheSwitches implements FeatureSwitch.Source {

	static final String CACHES = "macula.gossip.cache.names";

	static final String DIRECT_EVICTIONS = "macula.gossip.cache.direct-evictions";

	@Override
	public List<FeatureSwitch> switches() {
		return List.of(FeatureSwitch.ofText(CACHES), FeatureSwitch.ofFlag(DIRECT_EVICTIONS, true));
	}

}
