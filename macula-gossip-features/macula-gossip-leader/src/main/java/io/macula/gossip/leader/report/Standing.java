package io.macula.gossip.leader.report;

import java.util.Set;

/**
 * What speaks against a candidate as the leader.
 *
 * @param unhealthy whether its health group has taken it out of rotation
 * @param failing the jobs that have kept failing there
 */
public record Standing(boolean unhealthy, Set<String> failing) {

	/** The standing of a candidate without a fault. */
	public static final Standing GOOD = new Standing(false, Set.of());

	public Standing {
		failing = Set.copyOf(failing);
	}

	public boolean isBetterThan(Standing other) {
		return (this.unhealthy != other.unhealthy) ? other.unhealthy
				: this.failing.isEmpty() && !other.failing.isEmpty();
	}

}
