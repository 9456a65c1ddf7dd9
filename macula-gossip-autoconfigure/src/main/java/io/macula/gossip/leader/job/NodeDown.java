package io.macula.gossip.leader.job;

import java.util.Objects;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The departure that a listener is called for.
 *
 * @param event describes it in the log; {@code null} if the listener does not take its
 * event
 * @param upAgain tells whether the node is connected again
 */
public record NodeDown(@Nullable Object event, BooleanSupplier upAgain) {

	String describe() {
		return Objects.toString(this.event, "a membership event");
	}

}
