package io.macula.gossip.autoconfigure.beam;

import java.util.List;

import io.macula.gossip.autoconfigure.condition.FeatureSwitch;

/**
 * The setting that decides whether the beans for Phoenix.PubSub exist.
 */
final class BeamSwitches implements FeatureSwitch.Source {

	static final String PHOENIX = "macula.gossip.phoenix.pubsub";

	@Override
	public List<FeatureSwitch> switches() {
		return List.of(FeatureSwitch.of(PHOENIX,
				(binder, name) -> !FeatureSwitch.text(binder, name, "false").equalsIgnoreCase("false")));
	}

}
