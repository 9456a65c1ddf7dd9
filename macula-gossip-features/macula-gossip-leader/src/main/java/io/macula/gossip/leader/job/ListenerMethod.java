package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.List;

import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.reactive.ReactiveMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;

/**
 * Describes a {@link LeaderOnly} method that is an event listener, whose calls can be
 * held for any node that goes down. Another method's call is held only for a silent node,
 * because it may need its caller's transaction or identity.
 *
 * @param impliesNodeDown whether it names {@link NodeDownEvent} only in its annotation
 * @param async whether it may take long without delaying other listeners
 */
record ListenerMethod(boolean impliesNodeDown, boolean async) {

	static @Nullable ListenerMethod of(Method method) {
		EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		Class<?> type = method.getDeclaringClass();
		boolean implemented = (ApplicationListener.class.isAssignableFrom(type)
				&& method.getName().equals("onApplicationEvent"))
				|| (GossipListener.class.isAssignableFrom(type) && method.getName().equals("onEvent"));
		if (listener == null && !implemented) {
			return null;
		}
		return new ListenerMethod(listener != null && ReactiveMethod.parameterCount(method) == 0
				&& List.of(listener.classes()).contains(NodeDownEvent.class), isAsync(method));
	}

	static boolean isAsync(Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, Async.class)
				|| AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class);
	}

	/**
	 * Return the departure that a call is for.
	 */
	@Nullable NodeDown departureIn(@Nullable Object[] arguments) {
		if (arguments.length > 0 && arguments[0] instanceof NodeDownEvent event) {
			return NodeDown.of(event);
		}
		return this.impliesNodeDown ? new NodeDown(null, () -> false, null) : null;
	}

}
