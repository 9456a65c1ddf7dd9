package io.macula.gossip.cloud;

import org.jspecify.annotations.Nullable;

/**
 * Reads Actuator's health groups, whose types differ between Spring Boot 3 and 4.
 */
@FunctionalInterface
public interface HealthGroups {

	/**
	 * Evaluate a group, which may block.
	 * @param group the name of the group
	 * @return its status code, or {@code null} if there is no such group
	 */
	@Nullable String status(String group);

	/**
	 * Return whether the health endpoint exists, without which there are no groups.
	 * @return whether it does
	 */
	default boolean hasEndpoint() {
		return true;
	}

	/**
	 * Return the HTTP status with which the endpoint reports a status of a group.
	 * @param group the name of the group
	 * @param status a result of {@link #status}
	 * @return the HTTP status code
	 */
	default int httpStatus(String group, String status) {
		return 200;
	}

}
