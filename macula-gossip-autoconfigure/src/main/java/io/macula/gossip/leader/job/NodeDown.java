package io.macula.gossip.leader.job;

import java.util.Objects;
import java.util.function.BooleanSupplier;

import io.macula.gossip.NodeDownEvent;
import org.jspecify.annotations.Nullable;

/**
 * The departure that a listener is called for.
 *
 * @param event describes it in the log; {@code null} if the listener does not take its
 * event
 * @param upAgain tells whether the node is connected again
 * @param certain tells whether the node is lost, rather than this instance cut off
 */
public record NodeDown(@Nullable Object event, BooleanSupplier upAgain, BooleanSupplier certain) {

	static NodeDown of(NodeDownEvent event) {
		return new NodeDown(event,
				() -> event.getSource() != null && event.getSource().getConnected().contains(event.getNode().name()),
				() -> true);
	}

	NodeDown certainWhen(BooleanSupplier certain) {
		return new NodeDown(this.event, this.upAgain, certain);
	}

	String describe() {
		return Objects.toString(this.event, "a membership event");
	}

}
