package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.reactive.ReactiveMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * The departure that a listener is called for.
 *
 * @param subject names the node
 * @param orderly whether it sent a leave message
 * @param upAgain tells whether the node is connected again
 */
public record NodeDown(String subject, boolean orderly, BooleanSupplier upAgain) {

	/**
	 * For a listener that does not take its event.
	 */
	static final NodeDown UNKNOWN = new NodeDown("a node", true, () -> false);

	/**
	 * Return the departure among a call's arguments. When this node stops, the others are
	 * only reported as down.
	 */
	static @Nullable NodeDown in(@Nullable Object[] arguments) {
		for (Object argument : arguments) {
			if (argument instanceof NodeDownEvent event && event.getReason() != NodeDownReason.STOPPED) {
				NodeName node = event.getNode().name();
				return new NodeDown("%s in the cluster '%s'".formatted(node, event.getCluster()),
						event.getReason() == NodeDownReason.LEFT,
						() -> event.getSource().getConnected().contains(node));
			}
		}
		return null;
	}

	/**
	 * Return whether a method names the event only in its annotation.
	 */
	static boolean isImpliedBy(Method method) {
		EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		return listener != null && ReactiveMethod.parameterCount(method) == 0
				&& List.of(listener.classes()).contains(NodeDownEvent.class);
	}

}
