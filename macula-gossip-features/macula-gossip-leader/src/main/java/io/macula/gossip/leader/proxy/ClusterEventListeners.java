package io.macula.gossip.leader.proxy;

import java.lang.reflect.Method;
import java.util.stream.Stream;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.leader.LeaderOnly;

import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Refuses {@link LeaderOnly} on a listener of cluster events or Phoenix broadcasts. Each
 * instance decides by itself whether it leads when an event arrives, so a change of
 * leader loses or repeats events.
 */
final class ClusterEventListeners {

	/** By name, because the other features are optional. */
	private static final String CLUSTER_EVENT = "io.macula.gossip.event.ClusterEvent";

	private static final String ENVELOPE = "io.macula.gossip.event.ClusterEventEnvelope";

	private static final String PHOENIX_LISTENER = "io.macula.gossip.beam.PhoenixListener";

	private ClusterEventListeners() {
	}

	static void check(String job, Class<?> type, Method method) {
		if (MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).isPresent(PHOENIX_LISTENER)
				|| eventsOf(type, method).anyMatch(ClusterEventListeners::includesClusterEvent)) {
			throw new GossipConfigurationException("leader.enabled",
					"The method %s is @LeaderOnly, so the events that it gets from the cluster are lost or handled twice when the leader changes."
						.formatted(job),
					"Remove the annotation. Do the work on the instance that publishes, or store it for a @LeaderOnly @Scheduled job (docs/claims.md). If events may be lost or repeated, test Leadership.isLeader() in the method.");
		}
	}

	private static Stream<ResolvableType> eventsOf(Class<?> type, Method method) {
		EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		if (listener != null && listener.classes().length > 0) {
			return Stream.of(listener.classes()).map(ResolvableType::forClass);
		}
		boolean implemented = ApplicationListener.class.isAssignableFrom(type)
				&& method.getName().equals("onApplicationEvent");
		return ((listener != null || implemented) && method.getParameterCount() > 0)
				? Stream.of(ResolvableType.forMethodParameter(method, 0, type)) : Stream.empty();
	}

	/**
	 * An open supertype, such as {@code Object}, does not show which events are meant.
	 */
	private static boolean includesClusterEvent(ResolvableType event) {
		Class<?> raw = event.toClass();
		if (PayloadApplicationEvent.class.isAssignableFrom(raw)) {
			return raw.getName().equals(ENVELOPE)
					|| includesClusterEvent(event.as(PayloadApplicationEvent.class).getGeneric());
		}
		return MergedAnnotations.from(raw).isDirectlyPresent(CLUSTER_EVENT)
				|| (raw.isSealed() && Stream.of(raw.getPermittedSubclasses())
					.map(ResolvableType::forClass)
					.anyMatch(ClusterEventListeners::includesClusterEvent));
	}

}
