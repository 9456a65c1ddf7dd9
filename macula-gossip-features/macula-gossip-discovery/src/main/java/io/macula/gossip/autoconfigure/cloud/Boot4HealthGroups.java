package io.macula.gossip.autoconfigure.cloud;

import java.util.Objects;
import java.util.Optional;

import io.macula.gossip.cloud.HealthGroups;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.contributor.Status;

/**
 * Reads the health groups of Spring Boot 4.
 *
 * @param endpoint evaluates the groups
 * @param groups has their settings
 */
record Boot4HealthGroups(ObjectProvider<HealthEndpoint> endpoint,
		ObjectProvider<HealthEndpointGroups> groups) implements HealthGroups {

	@Override
	public boolean hasEndpoint() {
		return this.endpoint.getIfAvailable() != null;
	}

	@Override
	public @Nullable String status(String group) {
		return Optional.ofNullable(this.endpoint.getIfAvailable())
			.map((health) -> health.healthForPath(group))
			.map((health) -> health.getStatus().getCode())
			.orElse(null);
	}

	@Override
	public int httpStatus(String group, String status) {
		HealthEndpointGroups all = this.groups.getIfUnique();
		if (all == null) {
			return HealthGroups.super.httpStatus(group, status);
		}
		// The name can also be that of a single indicator
		return Objects.requireNonNullElse(all.get(group), all.getPrimary())
			.getHttpCodeStatusMapper()
			.getStatusCode(new Status(status));
	}

}
