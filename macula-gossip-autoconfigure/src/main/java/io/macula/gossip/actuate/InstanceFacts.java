package io.macula.gossip.actuate;

import java.util.List;

import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

/**
 * What the dashboard asks of each JVM node. It is not metadata, because only an open
 * dashboard needs it.
 *
 * @param uptime how long the application has been running, in milliseconds
 * @param leader whether it is the leader of its application
 * @param version its {@code spring.application.version}, or empty
 * @param starter its version of this starter, or empty
 */
@Internal
public record InstanceFacts(long uptime, boolean leader, String version, String starter) {

	/**
	 * The registered name that responds with the facts.
	 */
	public static final String PROCESS = "macula_gossip_facts";

	private static final int MAX_VERSION_LENGTH = 100;

	public InstanceFacts {
		version = version.substring(0, Math.min(version.length(), MAX_VERSION_LENGTH));
		starter = starter.substring(0, Math.min(starter.length(), MAX_VERSION_LENGTH));
	}

	public List<Object> toMessage() {
		return List.of(this.uptime, this.leader, this.version, this.starter);
	}

	static @Nullable InstanceFacts read(@Nullable Object message) {
		return (message instanceof List<?> list && list.size() >= 4 && list.get(0) instanceof Number uptime
				&& list.get(1) instanceof Boolean leader && list.get(2) instanceof String version
				&& list.get(3) instanceof String starter)
						? new InstanceFacts(uptime.longValue(), leader, version, starter) : null;
	}

}
