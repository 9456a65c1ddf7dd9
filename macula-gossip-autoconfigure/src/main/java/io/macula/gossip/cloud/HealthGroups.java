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

}
