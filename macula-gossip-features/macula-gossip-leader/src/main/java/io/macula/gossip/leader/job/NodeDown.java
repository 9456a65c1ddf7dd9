package io.macula.gossip.leader.job;

import java.util.Objects;
import java.util.function.BooleanSupplier;

import io.macula.gossip.NodeDownEvent;
import org.jspecify.annotations.Nullable;

/**
 * The departure of a node, as the reason for a call that may be held.
 *
 * @param event describes it in the log; {@code null} if the listener does not take its
 * event
 * @param upAgain tells whether the node is connected again
 * @param lost tells whether a silent node is lost, rather than this instance cut off;
 * {@code null} for a stop or a closed link, which are certain
 */
public record NodeDown(@Nullable Object event, BooleanSupplier upAgain, @Nullable BooleanSupplier lost) {

	static NodeDown of(NodeDownEvent event) {
		return new NodeDown(event,
				() -> event.getSource() != null && event.getSource().getConnected().contains(event.getNode().name()),
				null);
	}

	NodeDown certainWhen(BooleanSupplier lost) {
		return new NodeDown(this.event, this.upAgain, lost);
	}

	boolean isSilent() {
		return this.lost != null;
	}

	boolean isCertain() {
		return this.lost == null || this.lost.getAsBoolean();
	}

	/**
	 * Return whether the node is known to have failed, and so to have left work behind.
	 */
	boolean isFailure() {
		return isSilent() || (this.event instanceof NodeDownEvent down && !down.isGraceful());
	}

	String describe() {
		return Objects.toString(this.event, "a membership event");
	}

}
