package io.macula.gossip.event;

import io.macula.gossip.feature.Audience;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The nodes that receive a cluster event. Only trusted nodes do. Immutable.
 */
public final class EventTarget {

	private static final EventTarget ALL = new EventTarget(Audience.ALL);

	private final Audience audience;

	private EventTarget(Audience audience) {
		this.audience = audience;
	}

	/**
	 * Target every node, including this one.
	 * @return the target
	 */
	public static EventTarget all() {
		return ALL;
	}

	/**
	 * Target the instances of an application.
	 * @param name its {@code spring.application.name}, in any case
	 * @return the target
	 */
	public static EventTarget application(String name) {
		Assert.hasText(name, "'name' must not be empty");
		return new EventTarget(Audience.of(name));
	}

	Audience audience() {
		return this.audience;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof EventTarget target && this.audience.equals(target.audience);
	}

	@Override
	public int hashCode() {
		return this.audience.hashCode();
	}

	@Override
	public String toString() {
		return this.audience.all() ? "all nodes" : this.audience.application();
	}

}
