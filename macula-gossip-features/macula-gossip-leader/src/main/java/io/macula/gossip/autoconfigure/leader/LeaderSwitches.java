package io.macula.gossip.autoconfigure.leader;

import java.util.List;

import io.macula.gossip.autoconfigure.condition.FeatureSwitch;
import io.macula.gossip.support.Standalone;

/**
 * The settings that decide whether the beans of the leader exist.
 */
final class LeaderSwitches implements FeatureSwitch.Source {

	static final String LEADER = "macula.gossip.leader.enabled";

	@Override
	public List<FeatureSwitch> switches() {
		return List.of(new FeatureSwitch(LEADER,
				(binder, name) -> FeatureSwitch.flag(binder, name, false)
						|| FeatureSwitch.flag(binder, Standalone.PROPERTY, false),
				false, "has no Leadership bean and gets no LeadershipGrantedEvent"));
	}

}
