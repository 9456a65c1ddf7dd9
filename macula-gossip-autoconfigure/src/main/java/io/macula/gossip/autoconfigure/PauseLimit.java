package io.macula.gossip.autoconfigure;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

import io.macula.gossip.membership.FailureDetection;

/**
 * Derives how long this process can pause before the other nodes may take it down.
 */
public final class PauseLimit {

	private PauseLimit() {
	}

	/**
	 * The others take a node down when it has been silent until its probe times out. Of
	 * that silence, 1.25 intervals may have passed before the pause: the gap between two
	 * announcements, with a margin.
	 * @param properties this node's settings
	 * @return the longest pause that is safe
	 */
	public static Duration of(GossipProperties properties) {
		Duration interval = properties.getInterval();
		FailureDetection defaults = FailureDetection.forInterval(interval);
		Duration silence = Objects
			.requireNonNullElse(properties.getFailureDetection().getSuspectAfter(), defaults.suspectAfter())
			.plus(Objects.requireNonNullElse(properties.getFailureDetection().getProbeTimeout(),
					defaults.probeTimeout()));
		return Collections.max(List.of(silence.minus(interval.multipliedBy(5).dividedBy(4)), interval.dividedBy(2)));
	}

}
